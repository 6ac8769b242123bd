/** FUNCTION: loads, lists and deletes libraries (functions.c). */

import { matcherOf } from '../../../services/redis/glob.ts'
import { writeLibraries } from '../../../services/redis/keys.ts'
import { functionIn, librariesOf, libraryName, loadLibrary } from '../scripting/libraries.ts'
import type { Library } from '../scripting/libraries.ts'
import { OK, StatusReply, TypedValue } from '../../../services/redis/refusals.ts'
import type { RedisState } from '../../../services/redis/state.ts'
import { refuse } from '../forms/words.ts'
import { changing, growing, reading } from './word-command.ts'

const keep = (state: RedisState, libraries: readonly Library[]): void => {
  state.libraries = libraries
  writeLibraries(
    state,
    libraries.map(({ code }) => code),
  )
}

const described = (library: Library, showsCode: boolean): TypedValue => {
  const functions = library.functions.map(({ name, description = null, flags }) => {
    const shown = new TypedValue(
      'set',
      flags.map((flag) => new StatusReply(flag)),
    )
    return new TypedValue('map', ['name', name, 'description', description, 'flags', shown])
  })
  const about = ['library_name', library.name, 'engine', 'LUA', 'functions', functions]
  return new TypedValue('map', showsCode ? [...about, 'library_code', library.code] : about)
}

export const functionCommands = {
  'function-load': growing(({ state }, words) => {
    const [code = '', options] = [words.at(-1), words.slice(0, -1)]
    const unknown = options.find((option) => !/^replace$/i.test(option))
    if (unknown !== undefined) refuse(`ERR Unknown option given: ${unknown}`)
    const [name, all] = [libraryName(code), librariesOf(state)]
    const others = all.filter((one) => one.name !== name)
    if (others.length < all.length && options.length === 0)
      refuse(`ERR Library '${name}' already exists`)
    const library = loadLibrary(state, code)
    const taken = library.functions.find((one) => functionIn(others, one.name) !== undefined)
    if (taken !== undefined) refuse(`ERR Function ${taken.name} already exists`)
    keep(state, [...others, library])
    return name
  }),
  'function-delete': changing(({ state }, [name]) => {
    const all = librariesOf(state)
    if (!all.some((one) => one.name === name)) refuse('ERR Library not found')
    keep(
      state,
      all.filter((one) => one.name !== name),
    )
    return OK
  }),
  'function-flush': changing(({ state }, words) => {
    if (!/^(?:a?sync)?$/i.test(words.join(' ')))
      refuse('ERR FUNCTION FLUSH only supports SYNC|ASYNC option')
    keep(state, [])
    return OK
  }),
  'function-list': reading(({ state }, words) => {
    let showsCode = false
    let pattern: string | undefined
    for (let at = 0; at < words.length; at++) {
      const option = words[at]?.toUpperCase()
      if (option === 'WITHCODE' && !showsCode) showsCode = true
      else if (option === 'LIBRARYNAME' && pattern === undefined) {
        pattern = words[++at] ?? refuse('ERR library name argument was not given')
      } else refuse(`ERR Unknown argument ${words[at]}`)
    }
    const matches = matcherOf(pattern?.toLowerCase() ?? '*')
    return librariesOf(state)
      .filter(({ name }) => matches(name.toLowerCase()))
      .map((library) => described(library, showsCode))
  }),
}
