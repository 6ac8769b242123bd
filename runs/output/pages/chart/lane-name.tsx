/** The name of a lane: in the left margin, or above the lane on a narrow page. */

import { titleOf } from '../words.ts'
import { colourOf, textColourOf } from './drawing.ts'
import type { Drawing } from './drawing.ts'
import type { Lane } from './layout.ts'
import { Icon } from './signs.tsx'
import { withPeerNames } from '../../../engine/plan/peer-names.ts'

const NAMES: Partial<Record<Lane['kind'], string>> = {
  lock: 'The lock',
  data: 'The data',
  invariant: 'Invariant',
}
const ICONS: Partial<Record<Lane['kind'], 'lock' | 'data'>> = {
  lock: 'lock',
  key: 'lock',
  data: 'data',
  invariant: 'data',
}

/** The longest name that fits into the margin. */
const CHARACTERS_MAX = 14

/** Leaves out the middle: names often differ at the end. */
const shorten = (name: string): string =>
  name.length > CHARACTERS_MAX
    ? `${name.slice(0, CHARACTERS_MAX / 2)}…${name.slice(1 - CHARACTERS_MAX / 2)}`
    : name

/** The name of a lane, with the sign of its kind. */
export const LaneName = ({ drawing, lane }: { readonly drawing: Drawing; readonly lane: Lane }) => {
  const { isNarrow } = drawing.layout
  const { kind, name, top, height } = lane
  const y = isNarrow ? top - 11 : top + height / 2
  const isClient = kind === 'client'
  const own = isClient && drawing.picture.setup.lock.peers ? withPeerNames(name) : name
  const text = NAMES[kind] ?? shorten(isClient ? titleOf(own) : name)
  return (
    <g>
      {isClient ? (
        <>
          <circle cx={isNarrow ? 11 : 15} cy={y} r={9} fill={colourOf(drawing, name)} />
          <text
            x={isNarrow ? 11 : 15}
            y={y + 4}
            text-anchor="middle"
            class="number"
            style={{ fill: textColourOf(drawing, name) }}
          >
            {/\d+$/.exec(own)?.[0].slice(-2)}
          </text>
        </>
      ) : (
        <Icon x={isNarrow ? 3 : 7} y={y - 8} name={ICONS[kind] ?? 'server'} />
      )}
      <text
        x={isNarrow ? 26 : 32}
        y={y + 5}
        class={isClient || kind in NAMES ? 'name' : 'name small'}
      >
        {text}
        {text.includes('…') && <title>{name}</title>}
      </text>
    </g>
  )
}
