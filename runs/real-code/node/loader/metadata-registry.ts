/** Gives each process its own registry of `reflect-metadata`. */

const FILE = /[\\/]node_modules[\\/]reflect-metadata[\\/]Reflect\w*\.js$/

/**
 * The text of a file to evaluate. Version 0.2 defines its registry as a permanent property of `Reflect`, its only such
 * property. All later processes would register there, and keep each other's metadata in memory.
 */
export const withOwnRegistry = (file: string, text: string): string =>
  FILE.test(file)
    ? text
        .replace('configurable: false', 'configurable: true')
        .replace('writable: false', 'writable: true')
    : text
