/** Small signs of a chart: icons of lanes, the beginning and the end of a pause, the star for harm. */

const ICONS = {
  lock: 'M3 7h10v8H3z M5 7V5a3 3 0 0 1 6 0v2',
  data: 'M2.5 4v8c0 3 11 3 11 0V4c0 3-11 3-11 0c0-3 11-3 11 0',
  server: 'M2 3h12v4H2z M2 9h12v4H2z',
} as const

/** Where a sign is. */
interface At {
  readonly x: number
  readonly y: number
}

/** The icon of a lane, by its upper left corner. */
export const Icon = ({ x, y, name }: At & { readonly name: keyof typeof ICONS }) => (
  <path d={ICONS[name]} transform={`translate(${x},${y})`} class="icon" />
)

const SIGNS = { pause: 'M-4,-5h3v10h-3z M1,-5h3v10h-3z', resume: 'M-3,-5.5 L6,0 L-3,5.5z' } as const

/** ❚❚ or ▶ in a disc. */
export const Disc = ({ x, y, sign }: At & { readonly sign: keyof typeof SIGNS }) => (
  <g transform={`translate(${x},${y})`} class="sign">
    <circle r={11} />
    <path d={SIGNS[sign]} />
  </g>
)

const SPIKES = 10

const points = Array.from({ length: 2 * SPIKES }, (_, index) => {
  const radius = index % 2 === 0 ? 18 : 11
  const angle = (index / SPIKES) * Math.PI
  return `${(radius * Math.sin(angle)).toFixed(1)},${(radius * Math.cos(angle)).toFixed(1)}`
}).join(' ')

/** A red star with a cross: harm was done here. */
export const Burst = ({ x, y }: At) => (
  <g transform={`translate(${x},${y})`} class="burst">
    <polygon points={points} />
    <path d="M-5,-5 l10,10 M5,-5 l-10,10" />
  </g>
)

/** A diamond: something happened at this instant. */
export const Diamond = ({ x, y, height }: At & { readonly height: number }) => (
  <path
    d={`M${x},${y - height / 2} l7,${height / 2} l-7,${height / 2} l-7,${-height / 2}z`}
    class="instant"
  />
)
