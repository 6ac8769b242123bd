/** The playground: a run whose plan can be changed, and whose verdicts follow at once. */

import { useCallback, useEffect, useRef, useState } from 'preact/hooks'
import { FENCED_RUN } from '../../../explain/answer/repairs.ts'
import type { FaultDrag } from '../chart/fault-handles.tsx'
import { ManualLink } from '../manual-link.tsx'
import { RunView } from '../run/run-view.tsx'
import { pageSentence } from '../words.ts'
import { addressOf, readAddress } from './play-address.ts'
import type { Address } from './play-address.ts'
import {
  draggedFault,
  roundedDrag,
  withAddedFault,
  withoutFault,
  withTokensChecked,
} from './edit-plan.ts'
import { newFault, PAUSE } from './new-fault.ts'
import { FaultList } from './fault-list.tsx'
import { LessonPanel } from './lesson-panel.tsx'
import { LESSON } from './lesson.ts'
import type { LessonStep } from './lesson.ts'
import type { Found, LocksAnswer } from './protocol.ts'
import { RunChoice } from './run-choice.tsx'
import { SearchStatus, useSearch } from './search.tsx'
import { useSession } from './session.ts'
import type { Entry, Session, Writing } from './session.ts'
import { Settings } from './settings.tsx'
import { messageOf } from './simulator.ts'
import type { Simulator } from './simulator.ts'
import { useUndoKeys } from './undo-keys.ts'

/** Where the reader is in the lesson. */
interface Progress {
  readonly number: number
  readonly isDone: boolean
  readonly found?: Found
}

const START: Address = { lesson: 1 }

/** The address as a link, and a function that changes it. Compressing a plan takes a moment, but the order of the changes stays. */
const useAddress = () => {
  const last = useRef(Promise.resolve())
  const [link, setLink] = useState(location.href)
  const write = useCallback((address: Address, writing: Writing): void => {
    last.current = last.current.then(async () => {
      const hash = writing === 'keep' ? location.hash : await addressOf(address)
      if (hash !== location.hash) {
        history[writing === 'push' ? 'pushState' : 'replaceState'](null, '', hash)
      }
      setLink(location.href)
    })
  }, [])
  return { link, write }
}

const UndoButtons = ({ session }: { readonly session: Session }) => (
  <>
    <button type="button" disabled={!session.canUndo} onClick={session.undo} title="Ctrl+Z">
      Undo
    </button>
    <button type="button" disabled={!session.canRedo} onClick={session.redo} title="Ctrl+Shift+Z">
      Redo
    </button>
  </>
)

/** A time that was chosen by hand in the picture: ms do not matter. */
const roundedTime = (ms: number): number => Math.round(ms / 100) * 100

export const Playground = ({
  simulator,
  version,
}: {
  readonly simulator: Simulator
  readonly version: string
}) => {
  const [locks, setLocks] = useState<LocksAnswer>([])
  const [problem, setProblem] = useState<string | undefined>()
  const [lesson, setLesson] = useState<Progress | undefined>()
  const lessonNumber = useRef<number | undefined>(undefined)
  /** The step to return to. */
  const lastStep = useRef(1)
  const { link, write } = useAddress()

  const settled = ({ plan, origin }: Entry, writing: Writing): void => {
    const { current } = lessonNumber
    const step = current === undefined ? {} : { lesson: current }
    write(origin ?? { ...step, played: { plan } }, writing)
  }
  const session = useSession(simulator, settled, setProblem)
  const { shown } = session

  const enter = (number: number | undefined): void => {
    const step = number === undefined || LESSON[number - 1] === undefined ? undefined : number
    lessonNumber.current = step
    lastStep.current = step ?? lastStep.current
    setLesson(step === undefined ? undefined : { number: step, isDone: false })
  }
  const open = async (address: Address, writing: Writing): Promise<string | undefined> => {
    const before = lessonNumber.current
    const step = LESSON[(address.lesson ?? 0) - 1]
    const played = address.played ?? { plan: (step ?? (LESSON[0] as LessonStep)).start }
    const isShort = address.played === undefined || 'request' in address.played
    lessonNumber.current = address.lesson
    const why = await session.open(played, isShort ? address : undefined, writing)
    if (why === undefined) enter(address.lesson)
    else lessonNumber.current = before
    return why
  }
  /** Opens what a reader has chosen. */
  const choose = (address: Address): void => {
    setProblem(undefined)
    search.clear()
    void open(address, 'push').then(setProblem)
  }

  const search = useSearch(simulator, (found) => {
    setLesson((before) => before && { ...before, found })
    const { counterexample } = found
    if (counterexample === undefined) return
    void session
      .open({ plan: counterexample.plan }, undefined, 'push')
      .then((why) => why !== undefined && setProblem(why))
  })

  const follow = useRef(async (): Promise<void> => undefined)
  follow.current = async () => {
    let why: string | undefined
    try {
      const address = await readAddress(location.hash)
      why = await open(location.hash.length > 1 ? address : START, 'keep')
    } catch (error) {
      why = messageOf(error)
    }
    const isFirst = shown === undefined
    setProblem(why && isFirst ? `this link cannot be opened: ${why}` : why)
    if (why !== undefined && isFirst) await open(START, 'keep')
  }
  useEffect(() => {
    const onChange = (): void => void follow.current()
    void follow.current().then(async () => setLocks(await simulator.locks()), setProblem)
    addEventListener('hashchange', onChange)
    return () => removeEventListener('hashchange', onChange)
  }, [simulator])

  const isSolved =
    lesson !== undefined &&
    shown !== undefined &&
    (LESSON[lesson.number - 1] as LessonStep).isDone({ run: shown.run, found: lesson.found })
  useEffect(() => {
    if (isSolved) setLesson((before) => before && { ...before, isDone: true })
  }, [isSolved])
  useUndoKeys(session)
  const title = shown?.run.picture.headline.text
  useEffect(() => {
    if (title !== undefined) document.title = `${pageSentence(title)} · locksim`
  }, [title])

  if (shown === undefined) {
    return (
      <p role="status">
        {problem === undefined ? 'Loading the simulator…' : pageSentence(problem)}
      </p>
    )
  }
  const { run, entry } = shown
  const edit: Session['edit'] = (change, isDraft) => {
    if (isDraft !== true) setProblem(undefined)
    session.edit(change, isDraft)
  }
  const drag = (one: FaultDrag): void =>
    edit((plan) => draggedFault(plan, roundedDrag(one)), !one.isOver)
  const needed = run.picture.advice?.kind && run.controls.fencing?.parameters
  const tryAdvice =
    run.picture.advice?.example === undefined
      ? needed && (() => edit((plan) => withTokensChecked(plan, needed)))
      : () => choose({ played: { request: FENCED_RUN } })
  const copies = [...run.copies, { name: 'Link', text: link }]
  return (
    <>
      <div class="bar">
        <b class="brand">locksim</b>
        <RunChoice
          locks={locks}
          run={run}
          entry={entry}
          onRequest={(request) =>
            choose({
              played: { request },
              ...(lesson?.number === LESSON.length ? { lesson: lesson.number } : {}),
            })
          }
          onSeed={(seed) => edit((plan) => ({ ...plan, seed }))}
        />
        <div class="actions">
          <button
            type="button"
            class="primary"
            disabled={search.progress !== undefined}
            onClick={() => search.begin(entry.plan)}
          >
            Find a counterexample
          </button>
          <UndoButtons session={session} />
          {lesson === undefined && (
            <button type="button" onClick={() => choose({ lesson: lastStep.current })}>
              Lesson
            </button>
          )}
          <ManualLink />
        </div>
      </div>
      <SearchStatus search={search} onMore={(from) => search.begin(entry.plan, from)} />
      {problem !== undefined && (
        <p class="problem" role="alert">
          {pageSentence(problem)}
        </p>
      )}
      {lesson !== undefined && (
        <LessonPanel
          number={lesson.number}
          isDone={lesson.isDone}
          attempt={{ run, found: lesson.found }}
          onStep={(number) => choose({ lesson: number })}
          onLeave={() => {
            enter(undefined)
            settled({ plan: run.picture.plan }, 'replace')
          }}
        />
      )}
      <RunView
        picture={run.picture}
        sequence={run.sequence}
        cause={run.cause}
        copies={copies}
        closest={run.closest}
        advised={run.advised}
        onDragFault={drag}
        onAddFault={(node, atMs) =>
          edit((plan) =>
            withAddedFault(plan, newFault(PAUSE, node, run.picture, roundedTime(atMs))),
          )
        }
        onRemoveFault={(fault) => edit((plan) => withoutFault(plan, fault))}
        hidesAdvice={lesson !== undefined && lesson.number < LESSON.length}
        onTryAdvice={tryAdvice}
      >
        <div class="controls">
          <Settings run={run} edit={edit} />
          <FaultList run={run} edit={edit} />
          <p class="note">
            Hash of the run: <span class="hash">{run.hash}</span>, the same in every browser and in
            Node · locksim {version}
          </p>
        </div>
      </RunView>
    </>
  )
}
