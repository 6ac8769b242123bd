/** The nodes that a picture has room for. */

import type { Picture } from './picture.ts'

/** At most `max` of these nodes: those that matter most, in their order. */
export const nodesShown = (
  nodes: readonly string[],
  { moments, overlaps }: Picture,
  max: number,
): readonly string[] => {
  if (nodes.length <= max) return nodes
  const involved = new Set([
    ...moments.flatMap(({ isClash, node }) => (isClash ? [node] : [])),
    ...(overlaps[0]?.clients ?? []),
    ...moments.flatMap(({ isKey, node }) => (isKey ? [node] : [])),
    ...nodes,
  ])
  const chosen = new Set([...involved].filter((one) => nodes.includes(one)).slice(0, max))
  return nodes.filter((one) => chosen.has(one))
}

/** The servers and jobs with a lane: those that a fault affected, and those that `isWanted` names. */
export const serversShown = (
  { setup, disturbances }: Picture,
  isWanted = (_name: string): boolean => false,
): readonly string[] => {
  const servers = setup.nodes.servers.flatMap(({ nodes }) => nodes)
  const jobs = setup.nodes.jobs
  return [...servers, ...jobs].filter(
    (name) => isWanted(name) || disturbances.some(({ node }) => node === name),
  )
}
