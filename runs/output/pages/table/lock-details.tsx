/** The description of a lock, with the smallest run for each guarantee that it violates. */

import type { LockTable, TableLock } from '../../../commands/matrix/lock-table.ts'
import { pageSentence } from '../words.ts'
import { addressOfLock, addressOfRun } from './run-links.ts'

interface LockDetailsProps {
  readonly lock: TableLock
  readonly classes: LockTable['classes']
}

const Violations = ({ lock, classes }: LockDetailsProps) => {
  const failing = classes.flatMap(({ name }, index) => {
    const violated = lock.cells[index]?.violated ?? []
    return violated.length === 0 ? [] : [{ name, violated }]
  })
  if (failing.length === 0) return null
  return (
    <section>
      <h2>Violated guarantees, each with the smallest run found</h2>
      <dl>
        {failing.map(({ name, violated }) => (
          <div key={name}>
            <dt>{name}</dt>
            <dd>
              {violated.map(({ guarantee, decides, seed }) => (
                <a
                  key={guarantee}
                  class={decides ? 'decides' : undefined}
                  href={addressOfRun(lock.name, name, seed)}
                >
                  {guarantee}
                </a>
              ))}
            </dd>
          </div>
        ))}
      </dl>
      <p class="note">Bold: documented by the lock, or needed by every user.</p>
    </section>
  )
}

export const LockDetails = ({ lock, classes }: LockDetailsProps) => {
  const { name, summary, useWhen, steps, documents } = lock
  return (
    <div class="details">
      <section>
        <p>{pageSentence(summary)}.</p>
        {useWhen !== undefined && (
          <p>
            <b>When to use it:</b> {useWhen}
          </p>
        )}
        {steps.length > 0 && (
          <ol>
            {steps.map((step) => (
              <li key={step}>{step}</li>
            ))}
          </ol>
        )}
        <p class="note">
          {documents.length === 0
            ? 'Documents no guarantee.'
            : `Documented guarantees: ${documents.join(', ')}.`}
        </p>
        <p>
          <a href={addressOfLock(name)}>Try it in the playground</a>
        </p>
      </section>
      <Violations lock={lock} classes={classes} />
    </div>
  )
}
