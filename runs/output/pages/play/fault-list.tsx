/** The faults in words, one per line, with fields for everything that can be dragged in the picture. */

import { useState } from 'preact/hooks'
import { clauseOf, pageSentence } from '../words.ts'
import {
  delayedTo,
  delayOf,
  toTick,
  withAddedFault,
  withField,
  withMoment,
  withoutFault,
} from './edit-plan.ts'
import type { At, Fault, MsField } from './edit-plan.ts'
import { NEW_FAULTS, newFault, nodesFor } from './new-fault.ts'
import type { NewFault } from './new-fault.ts'
import type { PlayedRun } from './protocol.ts'
import type { Edit } from './settings.tsx'

interface OfRun {
  readonly run: PlayedRun
  readonly edit: Edit
}

/** Fields with a number of ms, and how they read in a line. */
const LENGTHS: readonly {
  readonly name: MsField
  readonly word: string
  readonly label: string
}[] = [
  { name: 'forMs', word: 'for', label: 'Length in ms' },
  { name: 'byMs', word: 'by', label: 'Amount in ms' },
  { name: 'jumpMs', word: 'by', label: 'Amount in ms' },
  { name: 'graceMs', word: 'killed after', label: 'Grace period in ms' },
  { name: 'restartMs', word: 'down for', label: 'Time until the restart in ms' },
]

const NumberField = ({
  label,
  value,
  min,
  onChange,
}: {
  readonly label: string
  readonly value: number
  readonly min?: number
  readonly onChange: (value: number) => void
}) => (
  <input
    type="number"
    aria-label={label}
    step="any"
    min={min}
    value={value}
    onChange={({ currentTarget }) => {
      if (Number.isFinite(currentTarget.valueAsNumber)) onChange(currentTarget.valueAsNumber)
      else currentTarget.value = `${value}`
    }}
  />
)

const START = 'start'

const keyOf = (at: At): string => {
  if (typeof at === 'number') return START
  const { afterMs: _afterMs, ...event } = at
  return JSON.stringify('event' in event ? { ...event, nth: event.nth ?? 1 } : event)
}

/** The event after which a fault begins, or the start of the run. */
const MomentChoice = ({ run, index, fault, edit }: OfRun & OfFault) => {
  const { aims, faults } = run.controls
  const chosen = keyOf(fault.at)
  const events = aims.map(({ node, event, text }) => {
    const at = { node, event } as At
    return { at, key: keyOf(at), text }
  })
  const isKnown = chosen === START || events.some(({ key }) => key === chosen)
  const choose = (key: string): void => {
    const began = run.picture.disturbances.find((one) => one.fault === index)
    const at = events.find((one) => one.key === key)?.at ?? toTick(began?.fromMs ?? 0)
    edit((plan) => withMoment(plan, index, at))
  }
  return (
    <select
      aria-label="Moment"
      value={chosen}
      onChange={(event) => choose(event.currentTarget.value)}
    >
      <option value={START}>after the start</option>
      {!isKnown && <option value={chosen}>{clauseOf(faults[index]?.after ?? '')}</option>}
      {events.map(({ key, text }) => (
        <option key={key} value={key}>
          {clauseOf(text)}
        </option>
      ))}
    </select>
  )
}

interface OfFault {
  readonly index: number
  readonly fault: Fault
}

const FaultLine = ({ run, index, fault, edit }: OfRun & OfFault) => {
  const said = run.controls.faults[index]
  const text = pageSentence(said?.text ?? fault.kind)
  const fields = fault as unknown as Readonly<Record<string, number | undefined>>
  return (
    <li>
      <p>
        {text}
        {said?.tookEffect === false && <small> (no effect in this run)</small>}
      </p>
      <div class="fields" role="group" aria-label={text}>
        <NumberField
          label="Delay in ms"
          min={0}
          value={delayOf(fault.at)}
          onChange={(ms) => edit((plan) => withMoment(plan, index, delayedTo(fault.at, ms)))}
        />{' '}
        ms <MomentChoice run={run} index={index} fault={fault} edit={edit} />
        {LENGTHS.map(({ name, word, label }) => {
          const value = fields[name]
          return (
            value !== undefined && (
              <span key={name}>
                {word}{' '}
                <NumberField
                  label={label}
                  {...(name === 'jumpMs' ? {} : { min: 0 })}
                  value={value}
                  onChange={(ms) => edit((plan) => withField(plan, index, name, ms))}
                />{' '}
                ms
              </span>
            )
          )
        })}
        <button type="button" onClick={() => edit((plan) => withoutFault(plan, index))}>
          Remove
        </button>
      </div>
    </li>
  )
}

const AddFault = ({ run, edit }: OfRun) => {
  const { picture } = run
  const [name, setName] = useState('Pause')
  const [node, setNode] = useState('client-1')
  const kinds = NEW_FAULTS.filter((one) => nodesFor(one, picture).length > 0)
  const kind = kinds.find((one) => one.name === name) ?? (kinds[0] as NewFault)
  const nodes = nodesFor(kind, picture)
  const chosen = nodes.includes(node) ? node : (nodes[0] as string)
  return (
    <form
      class="fields"
      aria-label="Add a fault"
      onSubmit={(event) => {
        event.preventDefault()
        edit((plan) => withAddedFault(plan, newFault(kind, chosen, picture)))
      }}
    >
      <select
        aria-label="Fault"
        value={name}
        onChange={(event) => setName(event.currentTarget.value)}
      >
        {kinds.map((one) => (
          <option key={one.name}>{one.name}</option>
        ))}
      </select>{' '}
      of{' '}
      <select
        aria-label="Node"
        value={chosen}
        onChange={(event) => setNode(event.currentTarget.value)}
      >
        {nodes.map((one) => (
          <option key={one} value={one}>
            {clauseOf(one)}
          </option>
        ))}
      </select>
      <button type="submit">Add a fault</button>
    </form>
  )
}

export const FaultList = ({ run, edit }: OfRun) => {
  const faults = run.picture.plan.faults ?? []
  return (
    <section class="faults" aria-label="Faults">
      <h2>Faults</h2>
      {faults.length === 0 && <p class="note">No faults.</p>}
      <ul>
        {faults.map((fault, index) => (
          <FaultLine
            key={`${index} ${fault.kind}`}
            run={run}
            index={index}
            fault={fault}
            edit={edit}
          />
        ))}
      </ul>
      <p class="note">
        In the picture: drag a sign, double-click it to remove the fault, or double-click the lane
        of a node to pause it there.
      </p>
      <AddFault run={run} edit={edit} />
    </section>
  )
}
