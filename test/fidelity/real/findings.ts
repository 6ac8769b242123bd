/** Known bugs in published packages: the plan that shows each, how to recognise it, and a repair that removes it. */

import type { GuaranteeName } from '#checkers'
import type { FactEvent } from '#sim'

/** The result of a plan, with simulated or with real processes. */
export interface Outcome {
  readonly verdicts: readonly { readonly guarantee: string; readonly verdict: string }[]
  readonly facts: readonly FactEvent[]
}

/** One finding of `docs/project/findings.md`. */
export interface Finding {
  /** The package in `node_modules`, or the module in `test/packages` if the repair is a setting. */
  readonly in: string
  /** Pieces of the code, with their replacements. */
  readonly repair: readonly (readonly [before: string, after: string])[]
  /** Whether the plan has shown the bug. */
  readonly isShownBy: (outcome: Outcome) => boolean
}

export const violates =
  (guarantee: GuaranteeName) =>
  ({ verdicts }: Outcome): boolean =>
    verdicts.some((one) => one.guarantee === guarantee && one.verdict === 'violated')

export const endsProcess = ({ facts }: Outcome): boolean =>
  facts.some((fact) => fact.kind === 'crashed' && fact.why !== undefined)

/** How many clients got the lock. */
export const holdersIn = (facts: readonly FactEvent[]): number =>
  new Set(facts.filter(({ kind }) => kind === 'granted').map(({ node }) => node)).size

/** This soon after a grant, it cannot have been lost. */
const AT_ONCE_MS = 500

const isLostAtOnce = ({ facts }: Outcome): boolean =>
  facts.some(
    (lost) =>
      lost.kind === 'lost' &&
      facts.some(
        (granted) =>
          granted.kind === 'granted' &&
          granted.hold === lost.hold &&
          lost.atMs - granted.atMs < AT_ONCE_MS,
      ),
  )

/** Whether the third client gets in while the second one works. */
const letsThirdIn = ({ facts }: Outcome): boolean =>
  facts.find(({ kind, node }) =>
    ['granted client-3', 'releasing client-2'].includes(`${kind} ${node}`),
  )?.kind === 'granted'

const isReleasedForEver = ({ facts }: Outcome): boolean =>
  facts.some(({ kind }) => kind === 'releasing') && !facts.some(({ kind }) => kind === 'released')

/** By the name of the plan in `test/packages/plans`. */
export const findings: Readonly<Record<string, Finding>> = {
  'bottleneck-clock': {
    in: 'bottleneck',
    repair: [
      [
        'local now = tonumber(ARGV[1])',
        "local time = redis.call('time') local now = time[1] * 1000 + math.floor(time[2] / 1000)",
      ],
    ],
    isShownBy: violates('exclusion/effect'),
  },
  'bottleneck-paused': {
    in: 'bottleneck',
    repair: [['e.message === "UNKNOWN_CLIENT"', 'e.message.endsWith("UNKNOWN_CLIENT")']],
    isShownBy: violates('deadlock-freedom'),
  },
  'redlock-5-late': {
    in: 'redlock',
    repair: [
      [
        'return new Lock(this, resources, value, attempts, start + duration - drift);\n        }\n        catch',
        'if (start + duration - drift <= Date.now()) throw new ExecutionError("The lock has expired.", attempts);\n' +
          'return new Lock(this, resources, value, attempts, start + duration - drift);\n        }\n        catch',
      ],
    ],
    isShownBy: violates('exclusion/effect'),
  },
  'redlock-5-waited': {
    in: 'redlock',
    repair: [
      [
        'const { attempts } = await this._execute(this.scripts.acquireScript',
        'const { attempts, start } = await this._execute(this.scripts.acquireScript',
      ],
      ['const start = Date.now();\n        const value', 'const value'],
      [
        'const { vote, stats } = await this._attemptOperation',
        'const start = Date.now();\n            const { vote, stats } = await this._attemptOperation',
      ],
      ['return { attempts };', 'return { attempts, start };'],
    ],
    isShownBy: isLostAtOnce,
  },
  'redlock-5-release': {
    in: 'redlock',
    repair: [
      [
        'return this._execute(this.scripts.releaseScript, lock.resources, [lock.value], settings);',
        'return this._execute(this.scripts.releaseScript, lock.resources, [lock.value], { retryCount: 10, ...settings });',
      ],
    ],
    isShownBy: isReleasedForEver,
  },
  'sesamecare-redlock-late': {
    in: '@sesamecare-oss/redlock',
    repair: [
      [
        'return new Lock(this, resources, value, attempts, start + duration - drift, settings);\n        }\n        catch',
        "if (start + duration - drift <= Date.now()) throw new ExecutionError('The lock has expired.', attempts);\n" +
          'return new Lock(this, resources, value, attempts, start + duration - drift, settings);\n        }\n        catch',
      ],
    ],
    isShownBy: violates('exclusion/effect'),
  },
  'sesamecare-redlock-release': {
    in: '@sesamecare-oss/redlock',
    repair: [
      [
        "'releaseLock', lock.resources, [this.settings.db, lock.value], settings);",
        "'releaseLock', lock.resources, [this.settings.db, lock.value], { retryCount: 10, ...settings });",
      ],
    ],
    isShownBy: isReleasedForEver,
  },
  'redis-semaphore-redlock-late': {
    in: 'redis-semaphore',
    repair: [
      [
        "        const promises = clients.map(client => client\n            .set(key, identifier, 'PX', lockTimeout, 'NX')",
        "        const start = Date.now();\n        const promises = clients.map(client => client\n            .set(key, identifier, 'PX', lockTimeout, 'NX')",
      ],
      [
        "if (results.reduce(redlock_1.smartSum, 0) >= quorum) {\n            debug(key, identifier, 'acquired');",
        "if (results.reduce(redlock_1.smartSum, 0) >= quorum && Date.now() - start < lockTimeout) {\n            debug(key, identifier, 'acquired');",
      ],
    ],
    isShownBy: violates('exclusion/effect'),
  },
  'redis-semaphore-timeout': {
    in: 'redis-semaphore',
    repair: [
      [
        'const refreshed = await this._refresh();',
        'const refreshed = await this._refresh().catch(() => false);',
      ],
    ],
    isShownBy: endsProcess,
  },
  'redis-lock-late-release': {
    in: 'redis-lock',
    repair: [
      [
        'return client.del(lockName);',
        "return client.eval(\"if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) end return 0\", { keys: [lockName], arguments: [String(lockTimeoutValue)] });",
      ],
    ],
    isShownBy: violates('exclusion/effect'),
  },
  'redlock-universal-slow': {
    in: 'redlock-universal-using.sim.ts',
    repair: [
      [
        'new IoredisAdapter(new Redis({ host }))',
        'new IoredisAdapter(new Redis({ host }), { timeout: 500 })',
      ],
    ],
    isShownBy: violates('exclusion/effect'),
  },
  'redlock-universal-leftover': {
    in: 'redlock-universal',
    repair: [['nodeResults.filter((result) => result.success).map(', 'nodeResults.map(']],
    isShownBy: violates('deadlock-freedom'),
  },
  'medusa-leftover': {
    in: '@medusajs/locking-redis',
    repair: [
      [
        'acquisition.then(() => this.release(keys, { ownerId }), () => { });',
        'acquisition.catch(() => { }).then(() => this.release(keys, { ownerId }));',
      ],
    ],
    isShownBy: violates('deadlock-freedom'),
  },
  'simple-redis-mutex-tokens': {
    in: 'simple-redis-mutex',
    repair: [
      [
        'const result = yield redis.set(lockKey, lockValue, {\n            NX: true,\n            PX: timeout,\n        });',
        "const fencingToken = yield redis.eval(\"if redis.call('set', KEYS[1], ARGV[1], 'NX', 'PX', ARGV[2]) then return redis.call('incr', KEYS[2]) end return -1\", { keys: [lockKey, REDIS_FENCING_TOKENS_COUNTER], arguments: [lockValue, String(timeout)] });\n" +
          'const result = fencingToken === -1 ? null : REDIS_OK;',
      ],
      [
        'release.fencingToken = yield redis.incr(REDIS_FENCING_TOKENS_COUNTER);',
        'release.fencingToken = fencingToken;',
      ],
    ],
    isShownBy: violates('fencing'),
  },
  'nestjs-simple-redis-lock-timeout': {
    in: '@huangang/nestjs-simple-redis-lock',
    repair: [
      [
        'try {\n                    yield lockService.lock(name, expire, retryInterval, maxRetryTimes);',
        'yield lockService.lock(name, expire, retryInterval, maxRetryTimes);\n                try {',
      ],
    ],
    isShownBy: violates('exclusion/effect'),
  },
  'ts-safe-redis-leader-renewal': {
    in: 'ts-safe-redis-leader',
    repair: [
      [
        'this.emitter.emit(EmitterEnum.ERROR, err_1);',
        'this.wasLeading = false;\n' +
          'this.electTimeoutId = setTimeout(this.runElection.bind(this), this.wait);\n' +
          'this.emitter.emit(EmitterEnum.DEMOTED);\n' +
          'this.emitter.emit(EmitterEnum.ERROR, err_1);',
      ],
    ],
    isShownBy: violates('exclusion/belief'),
  },
  'redis-promise-lock-expire': {
    in: 'redis-promise-lock',
    repair: [
      [
        'await this.client.setNX(key, payload);',
        'await this.client.set(key, payload, ttl === 0 ? { NX: true } : { NX: true, EX: ttl }) !== null;',
      ],
      ['await this.client.expire(key, ttl);', ''],
    ],
    isShownBy: violates('deadlock-freedom'),
  },
  'node-redisson-outage': {
    in: 'node-redisson',
    repair: [
      [
        'new Promise(async (resolve) => {\n            const handler',
        'new Promise(async (resolve, reject) => {\n            const handler',
      ],
      [
        'await this.unsubscribe(eventName, handler);',
        'await this.unsubscribe(eventName, handler).catch(reject);',
      ],
      [
        'await this.subscribeOnce(eventName, handler);',
        'await this.subscribeOnce(eventName, handler).catch(reject);',
      ],
    ],
    isShownBy: endsProcess,
  },
  'node-redisson-unlock': {
    in: 'node-redisson',
    repair: [
      [
        'const unlockResult = await this.unlockInner(this.clientId, requestId, 10);',
        'const unlockResult = await this.unlockInner(this.clientId, requestId, 10)\n' +
          '.catch((error) => { this.cancelExpirationRenewal(true); throw error; });',
      ],
    ],
    isShownBy: violates('deadlock-freedom'),
  },
  'node-redisson-renewal': {
    in: 'node-redisson',
    repair: [['// TODO std logger', 'this.renewExpiration();']],
    isShownBy: violates('exclusion/effect'),
  },
  'node-redisson-notification': {
    in: 'node-redisson',
    repair: [
      [
        'Number(_waitTime > 0 ? _waitTime : 1000)',
        'Math.min(1000, Number(_waitTime > 0 ? _waitTime : 1000))',
      ],
    ],
    isShownBy: violates('deadlock-freedom'),
  },
  'redfour-restart': {
    in: 'redfour',
    repair: [
      [
        'local index = redis.call("INCR", KEYS[2]);',
        'redis.call("SETNX", KEYS[2], redis.call("TIME")[1] .. "000");\nlocal index = redis.call("INCR", KEYS[2]);',
      ],
    ],
    isShownBy: letsThirdIn,
  },
  'node-resque-end': {
    in: 'node-resque',
    repair: [
      [
        'this.poll().catch((e) => this.emit("error", e));',
        'this.poll().catch((e) => { this.processing = false; this.pollAgainLater(); this.emit("error", e); });',
      ],
    ],
    isShownBy: isReleasedForEver,
  },
  'node-resque-late-release': {
    in: 'node-resque',
    repair: [
      [
        'const deleted = await this.connection.redis.del(this.queue.leaderKey());',
        'const { redis } = this.connection, key = this.queue.leaderKey();\n' +
          'await redis.watch(key);\n' +
          'const replies = (await redis.get(key)) === this.options.name && (await redis.multi().del(key).exec());\n' +
          'const deleted = replies ? replies[0][1] : 0;',
      ],
    ],
    isShownBy: violates('ownership'),
  },
  'chat-state-redis-late': {
    in: '@chat-adapter/state-redis',
    repair: [
      [
        'const acquired = await this.client.set(lockKey',
        'const start = Date.now();\n    const acquired = await this.client.set(lockKey',
      ],
      ['expiresAt: Date.now() + ttlMs', 'expiresAt: start + ttlMs'],
    ],
    isShownBy: violates('exclusion/validity'),
  },
}
