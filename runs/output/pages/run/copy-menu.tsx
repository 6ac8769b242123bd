/** Copies the run as a command, a plan, a test or a diagram. */

import { useRef, useState } from 'preact/hooks'
import type { CopyText } from '../../../commands/play/run-page.ts'

/** The menu. If the browser does not allow copying, the text is shown to be copied by hand. */
export const CopyMenu = ({ copies }: { readonly copies: readonly CopyText[] }) => {
  const [said, setSaid] = useState('')
  const [manual, setManual] = useState<string | undefined>()
  const menu = useRef<HTMLDetailsElement>(null)
  const copy = ({ name, text }: CopyText): void => {
    const done = (): void => {
      setSaid(`${name} copied`)
      setManual(undefined)
      if (menu.current !== null) menu.current.open = false
    }
    navigator.clipboard.writeText(text).then(done, () => setManual(text))
  }
  return (
    <>
      <details class="menu" ref={menu}>
        <summary>Copy…</summary>
        <ul>
          {copies.map((one) => (
            <li key={one.name}>
              <button type="button" onClick={() => copy(one)}>
                {one.name}
              </button>
            </li>
          ))}
          {manual !== undefined && (
            <li>
              <textarea readOnly aria-label="Text to copy" rows={6} value={manual} />
            </li>
          )}
        </ul>
      </details>
      <span role="status" class="said">
        {said}
      </span>
    </>
  )
}
