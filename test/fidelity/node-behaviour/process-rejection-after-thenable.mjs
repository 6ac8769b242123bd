// Awaiting something that is no plain promise does not handle the promise of the async function.
process.on('unhandledRejection', (reason) => console.log('unhandled', reason.message))
const failAfter = async (name, awaited) => {
  await awaited
  throw new Error(name)
}
class Query extends Promise {}
const thenable = new Query((resolve) => setTimeout(() => resolve(), 5))
void failAfter('value', 5)
void failAfter('thenable', thenable)
failAfter('caught', thenable).catch((error) => console.log(error.message))
