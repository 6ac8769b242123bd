/** Turns the Markdown of one page into HTML. */

import { Marked, Renderer } from 'marked'
import { anchorsOf, wordsOf } from './headings.ts'

/** A cell with at most this many characters stays on one line. */
const SHORT_CELL = 16
/** A cell with more characters gets a wide column, even if the table must then be scrolled. */
const LONG_CELL = 60

/** Box-drawing characters and signs such as ✓. If the font lacks one, its substitute has another width. */
const SIGN = /[\u2190-\u2BFF]/g
const BOX = /[\u2500-\u259F]/

const plain = new Renderer()

/** What can be scrolled has a `tabindex`, so that the keyboard reaches it. */
export const articleOf = (page: string): string => {
  const anchors = [...anchorsOf(page)]
  return new Marked({
    renderer: {
      heading({ depth, tokens }) {
        const anchor = anchors.shift() ?? ''
        const link = `<a class="anchor" href="#${anchor}" aria-label="Link to this section"></a>`
        const words = this.parser.parseInline(tokens)
        return `<h${depth} id="${anchor}">${words}${depth > 1 ? link : ''}</h${depth}>\n`
      },
      // The comments are marks for tests.
      html: ({ text }) => text.replace(/<!--[^]*?-->/g, ''),
      code: (block) =>
        plain
          .code(block)
          .replace('<pre>', `<pre tabindex="0"${BOX.test(block.text) ? ' class="drawing"' : ''}>`)
          .replace(SIGN, '<span class="sign">$&</span>'),
      table(table) {
        return `<div class="table" tabindex="0">${plain.table.call(this, table)}</div>\n`
      },
      tablecell({ header, align, tokens }) {
        const { length } = wordsOf(tokens)
        const tag = header && length > 0 ? 'th' : 'td'
        const size = length > LONG_CELL ? 'long' : length <= SHORT_CELL && !header ? 'short' : null
        const classes = [size, align].filter((name) => name !== null).join(' ')
        const start = classes === '' ? tag : `${tag} class="${classes}"`
        return `<${start}>${this.parser.parseInline(tokens)}</${tag}>`
      },
    },
  }).parse(page, { async: false })
}
