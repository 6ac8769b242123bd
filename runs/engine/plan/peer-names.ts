/** A plan numbers its clients from 1, and a model of peers its nodes from 0. Reports use the numbers that the states and messages have. */

/** The `id` of the peer on a client's node. */
export const idOfPeer = (client: string): number => Number(client.replace('client-', '')) - 1

/** The name of that client in a plan. */
export const clientOfPeer = (id: number): string => `client-${id + 1}`

/** The text with `node 0` for `client-1`, and so on. */
export const withPeerNames = (text: string): string =>
  text.replaceAll(/\bclient-\d+\b/g, (client) => `node ${idOfPeer(client)}`)
