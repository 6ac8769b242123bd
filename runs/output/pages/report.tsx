/** The report of one run: a file that opens without a network. Its data are in the file. */

import { render } from 'preact'
import type { RunPage } from '../../commands/play/run-page.ts'
import { RunView } from './run/run-view.tsx'
import { pageSentence } from './words.ts'

const page = document.querySelector('#page')
const data = JSON.parse(document.querySelector('#data')?.textContent ?? '') as RunPage

document.title = `${data.picture.setup.lock.name}: ${pageSentence(data.picture.headline.text)}`
if (page !== null) {
  render(
    <RunView
      picture={data.picture}
      sequence={data.sequence}
      cause={data.cause}
      copies={data.copies}
      closest={data.closest}
      advised={data.advised}
      index={data.index}
      ownsAddress
    />,
    page,
  )
}
