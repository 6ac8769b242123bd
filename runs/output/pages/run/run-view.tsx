/** The page of one run: the headline, the picture, the sentences that explain it, its steps, the verdicts and all events. */

import type { ComponentChildren } from 'preact'
import { useCallback, useEffect, useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks'
import type { ClosestRun, CopyText } from '../../../commands/play/run-page.ts'
import type { Picture } from '../../../explain/story/picture/picture.ts'
import type { Scale } from '../../../explain/story/picture/scale.ts'
import { Chart } from '../chart/chart.tsx'
import type { Mark } from '../chart/chart.tsx'
import { drawingOf } from '../chart/drawing.ts'
import { FaultHandles } from '../chart/fault-handles.tsx'
import type { FaultDrag } from '../chart/fault-handles.tsx'
import { clauseOf, momentText, pageSentence } from '../words.ts'
import { AdviceLine } from './advice-line.tsx'
import { Captions } from './captions.tsx'
import { CopyMenu } from './copy-menu.tsx'
import { EventList } from './event-list.tsx'
import { useZoomGestures } from './gestures.ts'
import { useKeys } from './keys.ts'
import { Selection } from './selection.tsx'
import { choicesIn, hashOf, wholeRun, zoomed, zoomedAt } from './state.ts'
import type { Choices } from './state.ts'
import { KINDS, Verdicts } from './verdicts.tsx'
import type { SequenceDiagram } from '../../../explain/story/sequence/sequence-data.ts'
import { Viewer } from '../viewer/viewer.tsx'
import { useWalk } from '../viewer/walk.ts'
import type { TimeWindow } from './gestures.ts'

/** What the page shows. */
export interface RunViewProps {
  readonly picture: Picture
  readonly sequence: SequenceDiagram
  /** For a defect: what its requests show. */
  readonly cause?: string | undefined
  readonly copies: readonly CopyText[]
  readonly closest?: ClosestRun | undefined
  /** The command that runs it again as advised. */
  readonly advised?: string | undefined
  /** The address of the page of its campaign. */
  readonly index?: string | undefined
  /** Makes faults movable in the picture. */
  readonly onDragFault?: (drag: FaultDrag) => void
  /** Adds a fault where a reader double-clicks the lane of a node. */
  readonly onAddFault?: (node: string, atMs: number) => void
  /** Removes a fault whose sign a reader double-clicks. */
  readonly onRemoveFault?: (fault: number) => void
  /** Whether the address contains what is shown. Another page may use its address for something else. */
  readonly ownsAddress?: boolean
  /** Hides how to fix the violation, because the reader is to find that out. */
  readonly hidesAdvice?: boolean
  /** Changes the run as advised. */
  readonly onTryAdvice?: (() => void) | undefined
  /** Shown between the picture and the verdicts. */
  readonly children?: ComponentChildren
}

/** How long the choices must stay the same before the address is changed. */
const ADDRESS_DELAY_MS = 200

/** Around a sentence that is zoomed to. */
const NEIGHBOURHOOD_MS = 3

const SIGNS = { warning: '~', unclear: '?', good: '✓' } as const

const aboutText = ({ plan, setup, about }: Picture): string => {
  const { clients, servers } = setup.nodes
  const count = servers.reduce((sum, { nodes }) => sum + nodes.length, 0)
  const people = about === 'commit' ? 'coordinator' : setup.lock.peers ? 'node' : 'client'
  const numbered = (many: number, noun: string): string => `${many} ${noun}${many === 1 ? '' : 's'}`
  return [
    setup.lock.name,
    ...(plan.scenario === undefined ? [] : [plan.scenario]),
    ...(plan.sequence === undefined ? [] : [`sequence ${plan.sequence}`]),
    `seed ${plan.seed ?? 0}`,
    [numbered(clients.length, people), ...(count === 0 ? [] : [numbered(count, 'server')])].join(
      ', ',
    ),
  ].join(' · ')
}

/** Which part of the run is shown. */
const windowText = (
  { fromMs, toMs }: { readonly fromMs: number; readonly toMs: number },
  endMs: number,
): string => {
  const isShort = toMs - fromMs < 1_000
  const [from, to] = [fromMs, toMs].map((ms) => momentText(ms, isShort))
  return `${from} to ${to} of ${momentText(endMs, false)}`
}

/** The width of the picture on paper, which is in landscape. */
const PRINTED_WIDTH = 960

/** The width of an element, also after the window has changed, and for printing. */
const useWidth = () => {
  const element = useRef<HTMLDivElement>(null)
  // With the right width from the start, the chart is drawn only once. Tests render it without a document.
  const [width, setWidth] = useState(() =>
    Math.max(280, globalThis.document?.querySelector('main')?.clientWidth ?? 1_000),
  )
  useLayoutEffect(() => {
    const { current } = element
    if (current === null) return undefined
    let isPrinting = false
    const measure = (): void =>
      setWidth(isPrinting ? PRINTED_WIDTH : Math.max(280, current.clientWidth))
    measure()
    const observer = new ResizeObserver(measure)
    observer.observe(current)
    const print = ({ type }: Event): void => {
      isPrinting = type === 'beforeprint'
      measure()
    }
    addEventListener('beforeprint', print)
    addEventListener('afterprint', print)
    return () => {
      observer.disconnect()
      removeEventListener('beforeprint', print)
      removeEventListener('afterprint', print)
    }
  }, [])
  return { element, width }
}

export const RunView = ({
  picture,
  sequence,
  cause,
  copies,
  closest,
  advised,
  index: campaign,
  onDragFault,
  onAddFault,
  onRemoveFault,
  ownsAddress = false,
  hidesAdvice = false,
  onTryAdvice,
  children,
}: RunViewProps) => {
  const { element, width } = useWidth()
  const [choices, setChoices] = useState<Choices>(() =>
    ownsAddress ? choicesIn(location.hash, picture, sequence) : wholeRun(),
  )
  const kept = useRef<Scale | undefined>(undefined)
  const isWhole = choices.fromMs === 0 && choices.toMs >= picture.endMs

  useLayoutEffect(() => {
    if (!ownsAddress) return undefined
    const follow = (): void => setChoices(choicesIn(location.hash, picture, sequence))
    addEventListener('hashchange', follow)
    return () => removeEventListener('hashchange', follow)
  }, [ownsAddress, picture, sequence])
  useEffect(() => {
    if (!ownsAddress) return undefined
    // Browsers are slow to change the address, and refuse to do it for each frame of a zoom.
    const later = setTimeout(
      () => history.replaceState(null, '', hashOf(choices, picture) || location.pathname),
      ADDRESS_DELAY_MS,
    )
    return () => clearTimeout(later)
  }, [choices, ownsAddress, picture])

  const { fromMs, clocks, compare } = choices
  const toMs = isWhole ? picture.endMs : choices.toMs
  const view = useMemo(() => ({ fromMs, toMs, clocks }), [fromMs, toMs, clocks])
  const beside = compare ? closest?.picture : undefined
  const scale = kept.current
  // A step moves only the cursor, so the chart is not drawn again for it.
  const drawing = useMemo(
    () => drawingOf({ picture, view, width, id: 'run', beside: beside ? [beside] : [], scale }),
    [picture, view, width, beside, scale],
  )
  const { layout } = drawing

  const zoom = useCallback(
    (window: TimeWindow) =>
      setChoices((before) => zoomed(before, window.fromMs, window.toMs, picture.endMs)),
    [picture],
  )
  const toWhole = (): void => setChoices({ ...wholeRun(), compare, step: choices.step })
  const toMoment = (atMs: number): void =>
    zoom({ fromMs: atMs - NEIGHBOURHOOD_MS, toMs: atMs + NEIGHBOURHOOD_MS })
  const toggle = (name: 'clocks' | 'compare') => (): void =>
    setChoices((before) => ({ ...before, [name]: !before[name] }))

  // In the playground, another run may have fewer steps.
  const step =
    choices.step !== undefined && choices.step in sequence.steps ? choices.step : sequence.opensAt
  const chosenMs = sequence.steps[step]?.atMs ?? 0
  const walk = useWalk(sequence, step, (next) =>
    setChoices((before) => {
      const atMs = sequence.steps[next]?.atMs ?? 0
      const isInView = atMs >= before.fromMs && atMs <= before.toMs
      return { ...(isInView ? before : zoomedAt(before, atMs, 1, picture.endMs)), step: next }
    }),
  )
  const isChosen = (event: number): boolean => sequence.stepOfRow[event] === step
  const choose = (event: number): void => walk.choose(sequence.stepOfRow[event] ?? step)
  const chooseAndShow = (event: number): void => {
    choose(event)
    document.querySelector('.viewer')?.scrollIntoView({ block: 'nearest' })
  }

  const keyMoments = useMemo(
    () => picture.moments.flatMap((moment, index) => (moment.isKey ? [{ index, moment }] : [])),
    [picture],
  )
  const shown = keyMoments.filter(({ moment: { atMs } }) => atMs >= fromMs && atMs <= toMs)
  useZoomGestures(
    element,
    { scale: drawing.scale, left: layout.left, right: layout.right, window: view, zoom },
    picture.endMs,
  )
  useKeys({
    walk,
    keySteps: keyMoments
      .map(({ index }) => sequence.stepOfRow[index] ?? 0)
      .toSorted((one, other) => one - other),
    toWhole,
    toggleClocks: toggle('clocks'),
    zoom: (factor) => setChoices((before) => zoomedAt(before, chosenMs, factor, picture.endMs)),
  })

  const drag = (change: FaultDrag): void => {
    // Only what is dragged should move.
    kept.current = change.isOver ? undefined : (kept.current ?? drawing.scale)
    onDragFault?.(change)
  }
  const differenceMs = compare ? closest?.firstDifferenceMs : undefined
  const marks: readonly Mark[] =
    differenceMs === undefined ? [] : [{ atMs: differenceMs, text: 'first difference' }]
  const chart = useMemo(
    () => (
      <Chart drawing={drawing} width={width} marks={marks}>
        <Selection drawing={drawing} onSelect={zoom} onAdd={onAddFault} />
        {onDragFault !== undefined && (
          <FaultHandles drawing={drawing} onDrag={drag} onRemove={onRemoveFault} />
        )}
      </Chart>
    ),
    [drawing, differenceMs, onAddFault, onDragFault, onRemoveFault],
  )
  const viewer = <Viewer sequence={sequence} walk={walk} hasLinks={ownsAddress} />
  const { tone, text, detail, kind = 'safety', isOfGuarantee = false } = picture.headline
  const button = (name: 'clocks' | 'compare', label: string) => (
    <button type="button" aria-pressed={choices[name]} onClick={toggle(name)}>
      {label}
    </button>
  )
  return (
    <>
      <header>
        <div>
          <h1 class={tone}>
            <span class="sign-of-tone" aria-hidden="true">
              {tone === 'harm' || isOfGuarantee ? KINDS[kind] : SIGNS[tone]}
            </span>{' '}
            {pageSentence(text)}
          </h1>
          {cause !== undefined && (
            <p class="cause">
              <b>Cause:</b> {clauseOf(cause)}.
            </p>
          )}
          {detail !== undefined && <p class="detail">{pageSentence(detail)}</p>}
          {!hidesAdvice && (picture.advice !== undefined || onDragFault !== undefined) && (
            <AdviceLine advice={picture.advice} command={advised} onTry={onTryAdvice} />
          )}
          <p class="about">
            {campaign !== undefined && (
              <>
                <a href={campaign}>All results</a>
                {' · '}
              </>
            )}
            {aboutText(picture)}
            {!isWhole && ` · ${windowText(view, picture.endMs)}`}
          </p>
        </div>
        <nav aria-label="View">
          {!isWhole && (
            <button type="button" onClick={toWhole}>
              Whole run
            </button>
          )}
          {button('clocks', 'Clocks')}
          {closest !== undefined && button('compare', 'Compare')}
          <CopyMenu copies={copies} />
        </nav>
      </header>
      <div class="picture" ref={element}>
        {chart}
        {chosenMs >= fromMs && chosenMs <= toMs && (
          <i
            class="step-cursor"
            style={{
              translate: `${drawing.scale.x(chosenMs)}px`,
              height: `${layout.bottom + 12}px`,
            }}
          />
        )}
        {layout.clientsLeftOut > 0 && <p class="note">and {layout.clientsLeftOut} more clients</p>}
        <Captions
          drawing={drawing}
          width={width}
          shown={shown}
          isChosen={isChosen}
          onChoose={choose}
          onZoom={toMoment}
        />
      </div>
      {choices.compare && closest !== undefined && (
        <section class="beside" aria-label="Closest run that did not fail">
          <h2>Closest run that did not fail: {clauseOf(closest.difference)}</h2>
          <Chart
            drawing={drawingOf({
              picture: closest.picture,
              view,
              width,
              id: 'closest',
              scale: drawing.scale,
            })}
            width={width}
            marks={marks}
          />
        </section>
      )}
      {/* In the playground, the verdicts stand beside the controls that change them. */}
      {children ?? viewer}
      <Verdicts picture={picture} onChoose={chooseAndShow} />
      {children !== undefined && viewer}
      <EventList picture={picture} isChosen={isChosen} onChoose={chooseAndShow} />
      <p class="note keys">
        <kbd>←</kbd> <kbd>→</kbd> next step, with <kbd>Shift</kbd> next sentence · <kbd>Enter</kbd>{' '}
        opens repeated steps · <kbd>+</kbd> <kbd>−</kbd> or Ctrl and the wheel: zoom ·{' '}
        <kbd>Esc</kbd> whole run
      </p>
    </>
  )
}
