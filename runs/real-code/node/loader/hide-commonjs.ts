/** Hides the variables of CommonJS from an ES module that is compiled to it, because code tells the two apart by them. */

import { isPackageFile } from '../../../user-code/modules/package-file.ts'

const HIDDEN = new Set(['require', 'exports', 'module', '__filename', '__dirname'])

/** A name in a syntax tree, with its surroundings. */
interface NamePath {
  readonly node: { readonly name?: string; readonly operator?: string }
  readonly parentPath: NamePath
  readonly scope: { hasBinding(name: string, options: { noGlobals: boolean }): boolean }
  replaceWithSourceString(source: string): void
  traverse(visitor: object): void
}

const hide = (path: NamePath, isStrict: boolean): void => {
  const { name = '' } = path.node
  if (!HIDDEN.has(name) || path.scope.hasBinding(name, { noGlobals: true })) return
  if (path.parentPath.node.operator === 'typeof') path.replaceWithSourceString(`globalThis.${name}`)
  // An indirect `eval` sees only globals, and throws the usual error if there is none of this name.
  else if (isStrict) path.replaceWithSourceString(`(0, globalThis.eval)('${name}')`)
}

/**
 * A plugin of the transformer. It runs before the one that adds its own uses of `require` and `exports`. In the user's own
 * files only `typeof` is changed: modules that connect a lock never run in Node, and may use both systems.
 */
export const hideCommonJs = (file: string) => (): object => ({
  visitor: {
    Program: (program: NamePath) =>
      program.traverse({
        ReferencedIdentifier: (path: NamePath) => hide(path, isPackageFile(file)),
      }),
  },
})
