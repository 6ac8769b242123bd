/** The registry of the forms of a module, and the choice among them. */

import { InputError } from '../../../engine/plan/errors.ts'
import { describeValue } from '../../../engine/plan/issues.ts'
import type { ModuleExports } from '../module-exports.ts'
import type { ModuleForm } from '../real-lock.ts'
import { leaderForm } from './leader-form.ts'
import { lockForm } from './lock-form.ts'
import { operationForm } from './operation-form.ts'
import { queueForm } from './queue-form.ts'
import { schedulerForm } from './scheduler-form.ts'
import { wrapperForm } from './wrapper-form.ts'

const FORMS = [lockForm, queueForm, wrapperForm, leaderForm]

/** Modules of these forms have always been allowed to export anything else, too. */
const TOLERANT = [lockForm, queueForm]
const SCHEDULED = [lockForm, wrapperForm]

const FORM_LIST = [
  'A module exports one of these forms:',
  ...[
    ...FORMS.map(({ synopsis }) => synopsis),
    ['a scheduler', 'due, with acquire or withLock'] as const,
    operationForm.synopsis,
  ].map(([name, functions]) => `  ${name.padEnd(13)}${functions}`),
].join('\n')

export const exportsText = (exports: ModuleExports): string => {
  const names = Object.keys(exports).filter((name) => name !== '__esModule')
  return names.length === 0
    ? 'it exports nothing'
    : `it exports ${names.map((name) => `${name} (${describeValue(exports[name])})`).join(', ')}`
}

const namesIn = (exports: ModuleExports, { needed }: ModuleForm): readonly string[] =>
  needed.flatMap(([name]) => (typeof exports[name] === 'function' ? name : []))

const isWhole = (exports: ModuleExports, form: ModuleForm): boolean =>
  namesIn(exports, form).length === form.needed.length

/** Whether these exports have `acquire`, or all functions of a form. */
export const hasForm = (exports: ModuleExports): boolean =>
  typeof exports['acquire'] === 'function' ||
  [...FORMS, operationForm].some((form) => isWhole(exports, form))

export const hasOnlyOperation = (exports: ModuleExports): boolean =>
  isWhole(exports, operationForm) && !FORMS.some((form) => isWhole(exports, form))

/**
 * The form of a module, with a warning for each further form that it has.
 *
 * @throws InputError that lists the forms, if it mixes them or lacks a part
 */
export const formOf = (path: string, exports: ModuleExports) => {
  const refusal = (why: string) => new InputError(`${path}: ${why}\n${FORM_LIST}`)
  // `add` and `register` are also common names of helpers.
  const begun = FORMS.filter((one) =>
    one === queueForm && hasForm(exports)
      ? isWhole(exports, one)
      : namesIn(exports, one).length > 0,
  )
  const isQueue = isWhole(exports, queueForm) && typeof exports['acquire'] !== 'function'
  const fallback = namesIn(exports, operationForm).length > 0 ? operationForm : lockForm
  const base = isQueue ? queueForm : (begun[0] ?? fallback)
  // A function of that name is something else.
  const isDue = exports['due'] !== undefined && typeof exports['due'] !== 'function'
  const form = isDue && SCHEDULED.includes(base) ? schedulerForm(base) : base
  const partsOf = (one: ModuleForm): string => namesIn(exports, one).join(' and ')

  const parts = [...begun.map(partsOf), ...(isDue && form === base ? ['due'] : [])]
  if (parts.length > 1 && !(TOLERANT.includes(base) && isWhole(exports, form)))
    throw refusal(`it mixes forms: ${parts.join(', and ')}; export only one of them`)
  const [name, example] = form.needed.find(([one]) => typeof exports[one] !== 'function') ?? []
  if (name !== undefined)
    throw refusal(
      `no function "${name}"; ${exportsText(exports)}; add \`export const ${name} = ${example}\``,
    )

  const warnings = [...begun, operationForm]
    .filter((one) => one !== base && one !== queueForm && isWhole(exports, one))
    .map(
      (one) =>
        `the module mixes forms: locksim tests ${partsOf(form)}, but not ${partsOf(one)}; export only one of ${FORMS.map(({ needed }) => needed.map(([each]) => each).join('/')).join(', ')}`,
    )
  return { form, warnings }
}
