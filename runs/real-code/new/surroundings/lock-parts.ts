/** Decides which imports may belong to the lock or its client, so that no stub may replace them. */

import { basename, dirname } from 'node:path'
import { nameIn, nodesIn } from '../../../files/syntax-tree.ts'
import { treeOf } from '../../../user-code/modules/imports-in.ts'
import { packageNameOf } from '../../../user-code/modules/package-file.ts'
import { backendOfPackage } from '../../../user-code/modules/other-backends.ts'
import type { SourceGraph } from './source-graph.ts'

const OF_LOCK = /(?<![bc])lock|mutex|semaphore|leader/i
const OF_REDIS = /redis|valkey|\bkv\b/i
const OF_SQL =
  /\b(?:pg|db)\b|postgres|database|prisma|drizzle|typeorm|sequelize|kysely|knex|slonik|mikro-orm/i
const SQL_LOCK = /advisory|for update|on conflict/i
const TRACES_CLIENT = /instrumentation/

/** The names and texts in a file, without its comments. */
const wordsIn = (file: string): string =>
  nodesIn(treeOf(file))
    .flatMap((node) => (node.type === 'TemplateElement' ? node.value.raw : (nameIn(node) ?? [])))
    .join('\n')

/**
 * Returns the test for an import. If the lock's file shows its store, the client of another store is no part of it.
 *
 * @param files those that the module imports, that of the lock first
 * @param usesAnyStore whether the clients of all stores count
 */
export const lockPartTest = (
  graph: SourceGraph,
  files: readonly string[],
  usesAnyStore = false,
) => {
  const words = usesAnyStore ? '' : wordsIn(files[0] ?? '')
  const [onRedis, onSql] = [OF_REDIS.test(words), SQL_LOCK.test(words)]
  const patterns = [
    OF_LOCK,
    ...(onRedis || !onSql ? [OF_REDIS] : []),
    ...(onSql || !onRedis ? [OF_SQL] : []),
  ]
  const isNamed = (id: string): boolean =>
    (patterns.some((pattern) => pattern.test(id)) && !TRACES_CLIENT.test(id)) ||
    (!onRedis && !onSql && backendOfPackage(packageNameOf(id)) !== undefined)
  const hasClient = (file: string): boolean =>
    files.includes(file) ||
    graph.edgesOf(file).some((edge) => edge.file === undefined && isNamed(edge.id))
  return (id: string, from: string): boolean => {
    const file = graph.fileOf(id, from)
    if (file !== undefined) return isNamed(basename(file)) || graph.reach([file]).some(hasClient)
    const taken = graph.edgesOf(from).flatMap((edge) => (edge.id === id && edge.names) || [])
    // Generated clients have paths such as `prisma/generated/client`.
    const place = id.includes('generated') ? [basename(from), basename(dirname(from))] : []
    return [id, ...taken, ...place].some(isNamed)
  }
}
