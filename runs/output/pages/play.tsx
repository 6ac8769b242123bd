/** The playground. Its runs come from a worker, or from the Node process that the document names. */

import { render } from 'preact'
import { Playground } from './play/playground.tsx'
import { remoteSimulator } from './play/remote.ts'
import { workerSimulator } from './play/in-worker.ts'

const page = document.querySelector('#page')
const api = document.querySelector<HTMLMetaElement>('meta[name="locksim-api"]')?.content
const version = import.meta.env['LOCKSIM_VERSION'] as string

if (api !== undefined) {
  // After a change in the code of a lock, the page opens its address again.
  new EventSource(`${api}changes`).addEventListener('message', () =>
    dispatchEvent(new Event('hashchange')),
  )
}
if (page !== null) {
  page.replaceChildren()
  render(
    <Playground
      simulator={api === undefined ? workerSimulator() : remoteSimulator(api)}
      version={version}
    />,
    page,
  )
}
