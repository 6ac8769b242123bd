/** Arrays with one dimension that begin at 1: how they are stored, and their text form (manual, arrays-io). */

import type { Value } from '../../../../services/sql/values.ts'
import { raise, unmodelled } from '../errors.ts'

/** An array is stored as the JSON of its stored elements, with a number beyond any range for infinity. */
export const packed = (elements: readonly (Value | null)[]): string =>
  `[${elements
    .map((each) =>
      typeof each === 'number' ? String(each).replace('Infinity', '1e999') : JSON.stringify(each),
    )
    .join()}]`

export const unpacked = (array: Value): (Value | null)[] =>
  JSON.parse(array as string) as (Value | null)[]

/** Applies a function to the elements that are not NULL. */
export const mapElements = <Result>(
  array: Value,
  map: (element: Value) => Result,
): (Result | null)[] => unpacked(array).map((each) => (each === null ? null : map(each)))

export const severalDimensions = (): never => unmodelled('an array with several dimensions')

const ELEMENT =
  /[ \t-\r]*(?:"((?:[^"\\]|\\.)*)"|(?![ \t-\r])((?:[^,"\\{}]|\\.)+?))[ \t-\r]*(?:,(?!$)|$)/gsy

export const arrayIn = (text: string, read: (element: string) => Value): string => {
  if (/^\s*\[[\d\s:+\-[\]]*=/.test(text)) return unmodelled('an array with stated bounds')
  if (/^\s*\{\s*\{/.test(text)) return severalDimensions()
  const inner = /^\s*\{[ \t-\r]*(.*)\}\s*$/s.exec(text)?.[1]
  let end = 0
  const elements = Array.from((inner ?? '').matchAll(ELEMENT), ([all, quoted, bare = '']) => {
    end += all.length
    return /^null$/i.test(bare) ? null : read((quoted ?? bare).replace(/\\(.)/gs, '$1'))
  })
  return end === inner?.length
    ? packed(elements)
    : raise('22P02', `malformed array literal: "${text}"`)
}

const quoted = (text: string): string =>
  /^(?:null)?$|[{},"\\ \t-\r]/i.test(text) ? `"${text.replace(/["\\]/g, '\\$&')}"` : text

export const arrayText = (array: Value, write: (element: Value) => string): string =>
  `{${unpacked(array)
    .map((each) => (each === null ? 'NULL' : quoted(write(each))))
    .join()}}`
