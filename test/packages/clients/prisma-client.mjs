/** What `prisma generate` writes for a schema. It saves these tests the time of that command. */

import { PrismaPg } from '@prisma/adapter-pg'
import { getPrismaClient } from '@prisma/client/runtime/client'

const COMPILER = '@prisma/client/runtime/query_compiler_fast_bg.postgresql'

export const prismaFor = (connectionString, inlineSchema, models = {}) => {
  const PrismaClient = getPrismaClient({
    previewFeatures: [],
    clientVersion: '7.10.1',
    activeProvider: 'postgresql',
    inlineSchema,
    runtimeDataModel: { models, enums: {}, types: {} },
    parameterizationSchema: { strings: [], graph: 'AAAA' },
    compilerWasm: {
      getRuntime: () => import(`${COMPILER}.mjs`),
      async getQueryCompilerWasmModule() {
        const { wasm } = await import(`${COMPILER}.wasm-base64.mjs`)
        return new WebAssembly.Module(Buffer.from(wasm, 'base64'))
      },
      importName: './query_compiler_fast_bg.js',
    },
  })
  return new PrismaClient({ adapter: new PrismaPg({ connectionString }) })
}
