/** Kubernetes: one Lease object that candidates get, create and update. */

import { defineComparison } from '../comparison.ts'
import { covers } from './covers.ts'
import { examples } from './examples.ts'
import { mistakes } from './mistakes.ts'
import type { Recording } from './recording.ts'
import { replay } from './replay.ts'
import { start } from './server.ts'
import { subjects } from './steps.ts'
import type { Sequence } from './steps.ts'

/** Compares the Lease object of `kubernetes-lease` with that of kube-apiserver. */
export const kubernetes = defineComparison<Sequence, Recording>({
  name: 'kubernetes',
  server: 'kube-apiserver 1.34',
  needs: { 'kube-apiserver': { condaForge: 'kubernetes-server=1.34.3' }, etcd: 'etcd-server' },
  subjects,
  examples,
  lanes: 4,
  known: [],
  mistakes,
  start,
  replay,
  lines: (recording) => recording.map((step) => JSON.stringify(step)),
  covers,
})
