/** Keeps the files of an application out of code that is loaded on the real machine. */

import { isBuiltin } from 'node:module'
import { dirname } from 'node:path'
import { installedManifest } from '../../files/manifest.ts'
import { relativeReference } from '../../files/module-path.ts'
import { isOwnCode } from '../../files/version.ts'
import { importsIn } from '../modules/imports-in.ts'
import { isPackageFile, packageNameOf } from '../modules/package-file.ts'
import { InputError } from '../../engine/plan/errors.ts'
import { definesModel } from './real-code.ts'
import { findImport, isPath } from '../modules/resolve-import.ts'

/** Parts of clients that cannot connect. */
const NO_CLIENT = /[-/](?:errors|parser|commands|mock)$/
const SOCKETS = /^(?:node:)?(?:net|tls)$/

/** Whether a package is built on locksim, as one of models is. */
export const needsLocksim = (name: string, from: string): boolean => {
  const { dependencies, peerDependencies } = installedManifest(name, dirname(from)) ?? {}
  return name === 'locksim' || 'locksim' in { ...dependencies, ...peerDependencies }
}

const isClient = async (id: string, from: string): Promise<boolean> => {
  // A model that opens a socket during a run meets a trap, which names the call.
  if (isBuiltin(id)) return SOCKETS.test(id) && !definesModel(from)
  const name = packageNameOf(id)
  if (id.startsWith('.') || NO_CLIENT.test(name) || needsLocksim(name, from)) return false
  const { hasBackendClient, isOrm } = await import('./backend-clients.ts')
  return isOrm(name) || hasBackendClient(from, [name])
}

/** @throws InputError with the imports that lead from a module to the client of a server, if there are any */
export const refuseClientImport = async (path: string, module: string): Promise<void> => {
  const ways = new Map<string, readonly string[]>([[module, []]])
  for (const [file, way] of ways) {
    for (const { id, line, isBare } of importsIn(file)) {
      if (packageNameOf(id) === 'locksim') continue
      const steps = [...way, `  ${relativeReference(file)}, line ${line}, imports ${id}`]
      const found = findImport(id, file, false)
      const isOwn = found !== undefined && (isPath(id) || !isPackageFile(found))
      if (isOwn && !isOwnCode(found) && !ways.has(found)) ways.set(found, steps)
      // A client that gets no name cannot connect.
      if (isOwn || isBare === true || !(await isClient(id, file))) continue
      throw new InputError(
        [
          `${path} was not loaded: it would run outside of the simulation, where its imports can reach a real server:`,
          ...steps,
          'move what it needs into a file that imports no client. If it is real code, put .sim before the extension of its name',
        ].join('\n'),
      )
    }
  }
}
