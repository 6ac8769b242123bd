/** Gives each process its own values of the static fields in which a kept framework has state. */

import { isMap } from 'node:util/types'
import type { ModuleFile } from './module-files.ts'

/** By the end of the path of their file. With any of them shared, every application of NestJS would need isolated processes. */
const STATICS: readonly (readonly [file: string, owner: string, fields: readonly string[]])[] = [
  ['@nestjs/common/services/console-logger.service.js', 'ConsoleLogger', ['lastTimestampAt']],
  [
    '@nestjs/common/services/logger.service.js',
    'Logger',
    ['staticInstanceRef', 'logLevels', 'isBufferAttached', 'logBuffer'],
  ],
  ['@nestjs/typeorm/dist/entities-metadata.storage.js', 'EntitiesMetadataStorage', ['storage']],
]

/** Lists and maps are changed in place, so each process begins with a copy. */
const copyOf = (value: unknown): unknown => {
  if (Array.isArray(value)) return value.slice()
  return isMap(value) ? Reflect.construct(value.constructor, [value]) : value
}

const separate = (owner: object, field: string, memory: () => Map<symbol, unknown>): void => {
  const [key, initial] = [Symbol(field), Reflect.get(owner, field) as unknown]
  Object.defineProperty(owner, field, {
    configurable: true,
    enumerable: field in owner,
    get() {
      const own = memory()
      if (!own.has(key)) own.set(key, copyOf(initial))
      return own.get(key)
    },
    set(value: unknown) {
      memory().set(key, value)
    },
  })
}

/** Only for a kept copy, so that the runs with fresh processes still show whether a version has other state. */
export const separateStatics = (
  { path }: ModuleFile,
  exports: unknown,
  memory: () => Map<symbol, unknown>,
): void => {
  const [, name = '', fields = []] =
    STATICS.find(([file]) => path.replaceAll('\\', '/').endsWith(`/${file}`)) ?? []
  for (const field of fields) {
    const owner: unknown = Reflect.get(exports as object, name)
    if (typeof owner === 'function') separate(owner, field, memory)
  }
}
