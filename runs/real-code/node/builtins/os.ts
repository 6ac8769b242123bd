/** `os`: one small machine for each process. */

import { outside } from './environment.ts'
import { partialModule } from './partial-modules.ts'

const GIGABYTE = 2 ** 30
const HOME = '/home/node'

const cpu = {
  model: 'simulated',
  speed: 1_000,
  times: { user: 0, nice: 0, sys: 0, idle: 0, irq: 0 },
}

export const os = (): object =>
  partialModule('os', {
    own: {
      arch: () => 'x64',
      availableParallelism: () => 1,
      cpus: () => [cpu],
      endianness: () => 'LE',
      freemem: () => GIGABYTE,
      homedir: () => HOME,
      hostname: () => outside.hostname(),
      loadavg: () => [0, 0, 0],
      machine: () => 'x86_64',
      networkInterfaces: () => ({}),
      platform: () => 'linux',
      release: () => '6.0.0',
      tmpdir: () => '/tmp',
      totalmem: () => GIGABYTE,
      type: () => 'Linux',
      uptime: () => outside.monotonicMs() / 1_000,
      userInfo: () => ({ uid: 1_000, gid: 1_000, username: 'node', homedir: HOME, shell: null }),
      version: () => 'simulated',
    },
    refusal: {
      because: 'is different on every machine',
      instead: 'os.hostname(), which differs between simulated machines',
    },
  })
