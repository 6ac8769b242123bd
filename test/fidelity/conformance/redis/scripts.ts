/** The scripts that the model knows by name, in Lua for the real server. */

import type { ScriptName } from '../../../../sim/services/redis/scripts.ts'

const enter = `
  redis.call('hincrby', KEYS[1], ARGV[1], 1)
  redis.call('pexpire', KEYS[1], ARGV[2])`

const prune = (queue: string, times: string, now: string) => `
  while true do
    local head = redis.call('lindex', ${queue}, 0)
    if not head then break end
    local time = redis.call('zscore', ${times}, head)
    if not time or tonumber(time) > tonumber(${now}) then break end
    redis.call('zrem', ${times}, head)
    redis.call('lpop', ${queue})
  end`

/** Each script of the model in Lua. An empty name of a latch means that there is none. */
export const LUA: Readonly<Record<ScriptName, string>> = {
  'compare-and-delete': `
    if redis.call('get', KEYS[1]) ~= ARGV[1] then return 0 end
    return redis.call('del', KEYS[1])`,
  'compare-and-expire': `
    if redis.call('get', KEYS[1]) ~= ARGV[1] then return 0 end
    return redis.call('pexpire', KEYS[1], ARGV[2])`,
  'set-or-extend': `
    local holder = redis.call('get', KEYS[1])
    if holder and holder ~= ARGV[1] then return 0 end
    if holder then redis.call('pexpire', KEYS[1], ARGV[2])
    else redis.call('set', KEYS[1], ARGV[1], 'px', ARGV[2]) end
    return 1`,
  'set-and-count': `
    if not redis.call('set', KEYS[1], ARGV[1], 'nx', 'px', ARGV[2]) then return nil end
    return redis.call('incr', KEYS[2])`,
  'create-token': `
    if redis.call('setnx', KEYS[1], '1') == 0 then return 0 end
    return redis.call('rpush', KEYS[2], ARGV[1])`,
  'return-token': `
    if redis.call('get', KEYS[1]) ~= ARGV[1] then return 0 end
    redis.call('del', KEYS[1])
    return redis.call('rpush', KEYS[2], ARGV[2])`,
  'reentrant-acquire': `
    if KEYS[2] ~= '' and redis.call('get', KEYS[2]) then return nil end
    if redis.call('exists', KEYS[1]) == 1 and redis.call('hexists', KEYS[1], ARGV[1]) == 0 then
      return redis.call('pttl', KEYS[1])
    end
    ${enter}
    if KEYS[2] ~= '' then redis.call('set', KEYS[2], 1, 'px', ARGV[3]) end
    return nil`,
  'reentrant-acquire-and-count': `
    if redis.call('exists', KEYS[1]) == 1 and redis.call('hexists', KEYS[1], ARGV[1]) == 0 then
      return { redis.call('pttl', KEYS[1]), -1 }
    end
    local count = redis.call('incr', KEYS[2])
    ${enter}
    return { -1, count }`,
  'reentrant-renew': `
    if redis.call('hexists', KEYS[1], ARGV[1]) == 0 then return 0 end
    redis.call('pexpire', KEYS[1], ARGV[2])
    return 1`,
  'reentrant-release': `
    local before = KEYS[3] ~= '' and redis.call('get', KEYS[3])
    if before then return tonumber(before) end
    if redis.call('hexists', KEYS[1], ARGV[1]) == 0 then return nil end
    local left = redis.call('hincrby', KEYS[1], ARGV[1], -1)
    if left > 0 then redis.call('pexpire', KEYS[1], ARGV[2])
    else
      redis.call('del', KEYS[1])
      redis.call('publish', KEYS[2], 'released')
    end
    if KEYS[3] ~= '' then redis.call('set', KEYS[3], left > 0 and 0 or 1, 'px', ARGV[3]) end
    return left > 0 and 0 or 1`,
  'queued-acquire': `
    ${prune('KEYS[2]', 'KEYS[3]', 'ARGV[4]')}
    local head = redis.call('lindex', KEYS[2], 0)
    if redis.call('exists', KEYS[1]) == 0 and (not head or head == ARGV[1]) then
      redis.call('lpop', KEYS[2])
      redis.call('zrem', KEYS[3], ARGV[1])
      for _, each in ipairs(redis.call('zrange', KEYS[3], 0, -1)) do
        redis.call('zincrby', KEYS[3], -tonumber(ARGV[3]), each)
      end
      redis.call('hset', KEYS[1], ARGV[1], 1)
      redis.call('pexpire', KEYS[1], ARGV[2])
      return nil
    end
    if redis.call('hexists', KEYS[1], ARGV[1]) == 1 then
      ${enter}
      return nil
    end
    local own = redis.call('zscore', KEYS[3], ARGV[1])
    if own and ARGV[5] == 'estimate' then return own - ARGV[3] - ARGV[4] end
    if own then return math.max(0, redis.call('pttl', KEYS[1])) end
    local last = redis.call('lindex', KEYS[2], -1)
    local ttl = last and redis.call('zscore', KEYS[3], last) - ARGV[4] or redis.call('pttl', KEYS[1])
    if redis.call('zadd', KEYS[3], ttl + ARGV[3] + ARGV[4], ARGV[1]) == 1 then
      redis.call('rpush', KEYS[2], ARGV[1])
    end
    return ttl`,
  'queued-release': `
    local before = KEYS[5] ~= '' and redis.call('get', KEYS[5])
    if before then return tonumber(before) end
    ${prune('KEYS[2]', 'KEYS[3]', 'ARGV[4]')}
    if redis.call('exists', KEYS[1]) == 1 then
      if redis.call('hexists', KEYS[1], ARGV[1]) == 0 then return nil end
      if redis.call('hincrby', KEYS[1], ARGV[1], -1) > 0 then
        redis.call('pexpire', KEYS[1], ARGV[2])
        if KEYS[5] ~= '' then redis.call('set', KEYS[5], 0, 'px', ARGV[3]) end
        return 0
      end
      redis.call('del', KEYS[1])
    end
    if KEYS[5] ~= '' then redis.call('set', KEYS[5], 1, 'px', ARGV[3]) end
    local head = redis.call('lindex', KEYS[2], 0)
    if head then redis.call('publish', KEYS[4] .. ':' .. head, 'released') end
    return 1`,
  'queued-leave': `
    local passed = false
    for _, each in ipairs(redis.call('lrange', KEYS[1], 0, -1)) do
      if passed then redis.call('zincrby', KEYS[2], -tonumber(ARGV[2]), each) end
      passed = passed or each == ARGV[1]
    end
    redis.call('zrem', KEYS[2], ARGV[1])
    redis.call('lrem', KEYS[1], 0, ARGV[1])
    return nil`,
}

/** All data of some keys: type, expiry time, content. */
export const DUMP = `
  local all = {}
  for index, key in ipairs(KEYS) do
    local type = redis.call('type', key).ok
    local content = ''
    if type == 'string' then content = redis.call('get', key)
    elseif type == 'list' then content = redis.call('lrange', key, 0, -1)
    elseif type == 'hash' then content = redis.call('hgetall', key)
    elseif type == 'zset' then content = redis.call('zrange', key, 0, -1, 'withscores') end
    all[index] = { type, redis.call('pexpiretime', key), content }
  end
  return all`
