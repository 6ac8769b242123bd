/** The only way from the loader to real code, which is large, and which no model needs. */

const load = () => import('../../real-code/index.ts')

let door: Awaited<ReturnType<typeof load>> | undefined

export const openDoor = async () => (door ??= await load())

/** For synchronous code. It is open if this thread has loaded real code. */
export const openedDoor = () => door
