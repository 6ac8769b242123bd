/** What a module passes in place of a service that it does not build. */

import { UNBUILT } from '../../adapter/operation/unfit-operation.ts'
import { wordsIn } from '../source/signatures.ts'
import type { Parameter } from '../source/signatures.ts'
import { HAS_NO_DATA } from '../surroundings/job-parts.ts'
import { stringLiteral } from '../text.ts'
import type { ModuleBuilder } from './module-builder.ts'

/** It has no `then`, because code may await it. */
const STUB = `new Proxy(() => {}, {
  get: (_, key, self) => (key === 'then' ? undefined : key === Symbol.toPrimitive ? () => '' : self),
  apply: ()«: unknown» => stub,
})« as never»`

export const stubFor = (to: ModuleBuilder, { name }: Parameter): string => {
  to.stubbed.add(name)
  return to.once(STUB, () => to.declare('stub', STUB))
}

export const loggerArgument = (to: ModuleBuilder, parameter: Parameter): string => {
  const called = parameter.use.members('called')
  const fitsConsole = called.length > 0 && called.every((name) => name in console)
  return fitsConsole ? 'console« as never»' : stubFor(to, parameter)
}

export const namesOf = ({ name, type }: Parameter): string => [name, ...wordsIn(type?.node)].join()

/** Parameters through which a function only answers its caller. */
const ANSWERS = /^_?(?:res|response|reply|next|on[A-Z]\w+)$/

/** Whether a job may write through it. A stub would then hide these writes from the invariant. */
export const mayCarryData = (
  { target }: Pick<ModuleBuilder, 'target'>,
  parameter: Parameter,
): boolean => target.isJob && !HAS_NO_DATA.test(namesOf(parameter)) && !ANSWERS.test(parameter.name)

const PLACEHOLDER = `(name«: string») =>
  new Proxy(() => process.nextTick(assert.fail, \`${UNBUILT}'\${name}') in the module\`), {
    get: (_, key, self) => (key === 'then' ? undefined : self),
  })« as never»`

/** A value whose methods end the process. The job could catch an error, and go on without its writes. */
export const placeholderFor = (to: ModuleBuilder, { name }: Parameter): string =>
  `${to.once(PLACEHOLDER, () => to.declare('missing', PLACEHOLDER))}(${stringLiteral(name)})`
