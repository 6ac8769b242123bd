// Requests over https: their events, and the connection that they share.
// Recorded with the handler of real-server.mjs in https.createServer on $PORT, and a self-signed certificate for localhost, which
// NODE_EXTRA_CA_CERTS names.
import { once } from 'node:events'
import http from 'node:http'
import https from 'node:https'

const url = `https://localhost:${process.env.PORT ?? 443}/text`

const get = async () => {
  const heard = []
  const request = https.get(url, { family: 4 }, (response) => {
    const { encrypted, authorized, servername } = response.socket
    heard.push(response.statusCode, encrypted, authorized, servername)
    response.on('data', (chunk) => heard.push(chunk))
  })
  request.on('socket', (socket) => {
    for (const event of ['lookup', 'connect', 'secureConnect'])
      socket.once(event, () => heard.push(event))
  })
  for (const event of ['socket', 'finish']) request.on(event, () => heard.push(event))
  await once(request, 'close')
  console.log(heard.join(), request.protocol, request.reusedSocket)
}

const main = async () => {
  await get()
  await get()
  console.log(https.globalAgent instanceof http.Agent, https.globalAgent.protocol)
  try {
    https.get(url, { agent: new http.Agent() })
  } catch (error) {
    console.log(error.code, error.message)
  }
}
setTimeout(() => void main(), 10)
