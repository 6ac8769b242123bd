/** Tells locks apart by what they consist of, so that two tests that write the same module get the same identity. */

// Taken before locksim sets its traps.
const { createHash } = require('node:crypto')
const { readdirSync, readFileSync, realpathSync } = require('node:fs')
const { join, relative, sep } = require('node:path')
const { cwd } = process

const REPOSITORY = join(__dirname, '../../../..')

/** What locksim writes into a project, and no lock reads. */
const OUTPUT = /^\.(?:git|github|cache|campaign|bin|keep)$|\.(?:html|jsonl|md|sarif|xml)$/
const DOCUMENT = /^\{\s*"format": ?"locksim-/

const digestOf = (...parts) => createHash('md5').update(JSON.stringify(parts)).digest('hex')
const isBelow = (path, folder) => (path + sep).startsWith(folder + sep)
const slashed = (path) => path.replaceAll(sep, '/')

/** The files of a project, with their contents. It throws for a link to anything that can change. */
const contentsIn = (folder, top = folder) =>
  readdirSync(folder, { withFileTypes: true })
    .toSorted((one, other) => (one.name < other.name ? -1 : 1))
    .flatMap((entry) => {
      const path = join(folder, entry.name)
      const name = slashed(relative(top, path))
      if (OUTPUT.test(entry.name) || name.endsWith('node_modules/locksim')) return []
      if (entry.isDirectory()) return contentsIn(path, top)
      if (entry.isSymbolicLink()) {
        const target = realpathSync(path)
        if (!isBelow(target, REPOSITORY)) throw new Error(`${path} leaves its project`)
        return [[name, slashed(relative(REPOSITORY, target))]]
      }
      const text = readFileSync(path, 'latin1')
      return DOCUMENT.test(text) ? [] : [[name, text]]
    })

const identities = new WeakMap()

/**
 * Notes a lock when it is loaded, because a test may edit its files afterwards.
 *
 * @param temporary the folder in which tests create their projects
 */
const noteLoaded = (lock, reference, temporary) => {
  const [file] = reference.split('#')
  const [first = ''] = relative(temporary, file).split(sep)
  const root = isBelow(file, temporary) ? join(temporary, first) : REPOSITORY
  if (!isBelow(file, root)) return
  try {
    // The repository does not change during a test run. Saved quiet runs must notice an edit of the module, though.
    const contents = root === REPOSITORY ? readFileSync(file, 'utf8') : contentsIn(root)
    const name = slashed(relative(root, reference))
    identities.set(lock, { name, root, digest: digestOf(name, contents) })
  } catch {
    // It has no identity, so it takes no shortcut.
  }
}

let strangers = 0

/** For a lock that takes the place of a built-in one. Only this very object has its identity. */
const noteReplacement = (lock, pid) => {
  if (!identities.has(lock)) identities.set(lock, { digest: digestOf(pid, strangers++) })
}

/** `digest`, and for a module its `name` in the project at `root`. Undefined for a lock that is in no file. */
const identityOf = (lock, isBuiltIn = false) =>
  identities.get(lock) ?? (isBuiltIn ? { digest: lock.name } : undefined)

/** The paths by which results name the project of a lock, and from where the command sees it. */
const placeOf = ({ root }) => {
  if (root === undefined) return { paths: [], from: '' }
  if (root === REPOSITORY) return { paths: [], from: cwd() }
  if (isBelow(cwd(), root)) return { paths: [root], from: slashed(relative(root, cwd())) }
  return { paths: [slashed(relative(cwd(), root)), root], from: 'outside' }
}

module.exports = { digestOf, identityOf, noteLoaded, noteReplacement, placeOf }
