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
    'Modules for real code',
    `A module is a small file, such as \`my-lock.sim.ts\`, that tells locksim [how to call your code](../real-code/setup.md). This page lists what a module
can export. You can let locksim write it for you: use \`new --real\` for a lock, or \`new --job\` for an [operation](../real-code/operations.md).`,
    [
      '## Exports',
      'Choose the form below that fits your code, and export all functions of that form. You may add [optional exports](#optional-exports).',
      ...forms.map(formSection),
      '### Optional exports',
      list(optional.map(about)),
      '## Settings',
      block('ts', "export const locksim = { key: 'lock:nightly', accepts: ['late'] }"),
      'All settings are optional. If you do not state a property of the lock, such as its key or its lease, locksim finds it out by observing a run without faults.',
      fieldList(fieldsIn('settingsSchema')),
    ],
  )
}
