/** Weaker faults: calmer kinds, omitted fields, fewer nodes, smaller and rounder numbers. The possible steps follow from each schema. */

import { faults as faultKinds } from '#sim'
import type { AnyFaultPlan, Form } from '#sim'
import * as v from 'valibot'
import { omitted } from '../../engine/plan/defaults.ts'
import type { Plan } from '../../engine/plan/plan.ts'
import { simplerNumbers } from './simpler-numbers.ts'
import { replaced, without } from './reduction.ts'
import type { Reduction } from './reduction.ts'

/** A fault of any kind, with access to all fields. */
export type FaultFields = AnyFaultPlan & Readonly<Record<string, unknown>>

/** Replacements for one fault, the largest steps first. Those that the schema does not allow are dropped. */
type Weaker = (fault: FaultFields) => Iterable<object>

const eachFault = (weaker: Weaker): Reduction =>
  function* (plan: Plan) {
    for (const [index, fault] of plan.faults.entries()) {
      for (const instead of weaker(fault as FaultFields)) {
        const { schema } = faultKinds[(instead as AnyFaultPlan).kind]
        if (!v.is(schema, instead)) continue
        yield { ...plan, faults: replaced(plan.faults, index, instead as AnyFaultPlan) }
      }
    }
  }

/** Replaces a fault by one that does less harm. */
export const calmerKinds = eachFault(function* (fault) {
  const calmer = faultKinds[fault.kind].calmer?.(fault)
  if (calmer !== undefined) yield calmer
})

/** Omits one field at a time. The end of a fault is omitted last, and only if other clients can continue without it. */
export const fewerFields = eachFault(function* (fault) {
  const { fields, mustEnd } = faultKinds[fault.kind]
  for (const { name } of fields) {
    if (name !== 'forMs' && fault[name] !== undefined) yield omitted(fault, name)
  }
  if (fault.forMs !== undefined && mustEnd?.(fault) !== true) yield omitted(fault, 'forMs')
})

/** The list with one item less, at any depth, but never empty. */
function* shorterLists(form: Form, value: unknown): Generator<unknown, void, void> {
  if (form.type !== 'list' || value === undefined) return
  const items = value as readonly unknown[]
  for (const [index, item] of items.entries()) {
    if (items.length > Math.max(1, form.least)) yield without(items, index)
    for (const shorter of shorterLists(form.item, item)) yield replaced(items, index, shorter)
  }
}

/** Fewer nodes affected by one fault. */
export const smallerGroups = eachFault(function* (fault) {
  for (const { name, form } of faultKinds[fault.kind].fields) {
    for (const shorter of shorterLists(form, fault[name])) yield { ...fault, [name]: shorter }
  }
})

/** Shorter, later, fewer, slower: makes every number of a fault smaller except its moment. Amounts come before counts. */
export const smallerAmounts = eachFault(function* (fault) {
  for (const counts of [false, true]) {
    for (const { name, form } of faultKinds[fault.kind].fields) {
      const value = fault[name]
      if (form.type !== 'number' || form.isWhole !== counts || typeof value !== 'number') continue
      for (const smaller of simplerNumbers(value, form)) yield { ...fault, [name]: smaller }
    }
  }
})

/** A fault with all its durations changed, if its schema allows that. */
export const withLengths = (fault: AnyFaultPlan, change: (ms: number) => number): AnyFaultPlan => {
  const { fields, schema } = faultKinds[fault.kind]
  const changed: Record<string, unknown> = { ...fault }
  for (const { name, form } of fields) {
    const ms = changed[name]
    if (form.type === 'number' && form.isLength && typeof ms === 'number')
      changed[name] = change(ms)
  }
  return v.is(schema, changed) ? (changed as unknown as AnyFaultPlan) : fault
}
