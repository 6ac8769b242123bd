/** Generates the page about a module of real code, from its forms and the schema of its settings. */

import { page } from '../../../docs/generate/markdown.ts'
import type { Declaration } from '../../support/helpers/declarations.ts'
import {
  about,
  block,
  declared,
  fieldList,
  fieldNamed,
  fieldsOf,
  list,
  sourceAt,
} from './fields.ts'

/** All forms, in the order in which an error lists them. */
const allForms = (): readonly Declaration[] => {
  const index = sourceAt('runs/real-code/adapter/forms/index.ts')
  const ofLocks = fieldsOf(declared(index, 'FORMS')).map(({ name }) => name)
  return [...ofLocks, 'schedulerForm', 'operationForm'].map((name) => declared(index, name))
}

const neededBy = (form: Declaration): readonly Declaration[] => {
  const needed = fieldNamed(form, 'needed')
  return needed === undefined ? [] : fieldsOf(needed)
}

const formSection = (form: Declaration): string => {
  const title = form.name.replace(/Form$/, '').replace(/^./, (first) => first.toUpperCase())
  return [`### ${title}`, about(form), list(neededBy(form).map(about))].join('\n\n').trim()
}

export const modulePage = (): string => {
  const fieldsIn = (name: string) =>
    fieldsOf(declared(sourceAt('runs/real-code/adapter/module-exports.ts'), name))
  const forms = allForms()
  const required = forms.flatMap(neededBy).map(({ name }) => name)
  const optional = ['FUNCTIONS', 'SHARED']
    .flatMap(fieldsIn)
    .filter(({ name }) => !required.includes(name))
  return page(
    'The module of real code',
    `A module such as \`my-lock.sim.ts\` connects [your code](../real-code/setup.md) to the simulation.
\`new --real\` writes it for a lock, and \`new --job\` for an operation.`,
    [
      '## Exports',
      'A module exports all functions of one of these forms, and may add [optional exports](#optional-exports).',
      ...forms.map(formSection),
      '### Optional exports',
      list(optional.map(about)),
      '## Settings',
      block('ts', "export const locksim = { key: 'lock:nightly', accepts: ['late'] }"),
      'All settings are optional. If you leave out a fact about the lock, such as its key or its lease, locksim observes it in a run without faults.',
      fieldList(fieldsIn('settingsSchema')),
    ],
  )
}
