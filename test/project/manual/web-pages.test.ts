/** How pages in Markdown become the manual of the web site. */

import { dirname } from 'node:path'
import { describe, expect, it } from 'vitest'
import { anchorsOf } from '../../../docs/generate/manual/headings.ts'
import { manualOf } from '../../../docs/generate/manual/manual.ts'
import { realModule } from '../../support/helpers/real-module.ts'

/** The manual of a small repository, with this text on the page `docs/guides/first.md`. */
const manualWith = (text: string): ((address: string) => string) => {
  const readme = realModule({
    'README.md': '# locksim',
    'CONTRIBUTING.md': '# Contributing',
    'CHANGELOG.md': '# Changelog',
    'docs/README.md':
      '# Contents\n## Guides\n[one](guides/first.md), [two](guides/a.md#top)\n## More\n[again](guides/first.md)',
    'docs/guides/first.md': `# The \`first\` page\n\n${text}`,
    'docs/guides/a.md': '---\nname: hidden\n---\n# The second page',
    'docs/guides/a/child.md': '# A child',
    'docs/schemas/plan.json': '{}',
    '.ci/run': 'echo "<b>"\n```\n# no heading',
    'docs/generate/manual/manual.css': '',
    'runs/output/pages/chart/chart.css': '',
  })
  const files = manualOf(dirname(readme))
  return (address) => String(files.get(address))
}

describe('the anchors of a page', () => {
  it('are those of GitHub', () => {
    const page =
      '# `a/b` & c\n## In [the table](../locks.md)\n```sh\n# comment\n```\n## Next\n## Next'
    expect(anchorsOf(page)).toEqual(['ab--c', 'in-the-table', 'next', 'next-1'])
  })
})

describe('the manual', () => {
  it('lists each page once in its sidebar, under its own title', () => {
    const [, sidebar = ''] = manualWith('')('index.html').split('class="sidebar"')
    expect(sidebar.match(/(?<=>)[^<\n]+(?=<\/a>)/g)).toEqual([
      'locksim',
      'Contents',
      'The first page',
      'The second page',
    ])
  })

  it('leads through the pages in the order of its contents, and up from the others', () => {
    const fileAt = manualWith('')
    expect(fileAt('guides/first.html')).toContain('rel="prev" href="../index.html"')
    expect(fileAt('guides/first.html')).toContain('rel="next" href="a.html"')
    expect(fileAt('guides/a.html')).not.toMatch(/rel="next"|hidden/)
    expect(fileAt('guides/a/child.html')).toContain('rel="up" href="../a.html"')
  })

  it('publishes the files and folders that a page links to', () => {
    const fileAt = manualWith('[script](../../.ci/run) [schemas](../schemas/)')
    expect(fileAt('guides/first.html')).toContain('href="../source/dot-ci/run.html"')
    expect(fileAt('source/dot-ci/run.html')).toContain('&lt;b&gt;&quot;\n```\n# no heading')
    expect(fileAt('schemas.html')).toContain('href="schemas/plan.json"')
    expect(fileAt('schemas/plan.json')).toBe('{}')
  })

  it('hides comments, except in code', () => {
    const html = manualWith('<!-- exit 1 -->\n\nWrite `<!-- outside -->`.')('guides/first.html')
    expect(html).not.toContain('exit 1')
    expect(html).toContain('&lt;!-- outside --&gt;')
  })

  it.each(['missing.md', '../../..'])('names the page with a link to %s', (target) => {
    expect(() => manualWith(`[link](${target})`)).toThrow('docs/guides/first.md links to')
  })
})
