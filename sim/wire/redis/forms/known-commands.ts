/** All commands of Redis 8.8 and Valkey 9.1 with their number of words, and the errors for unknown ones. */

/** The arity as in `COMMAND`: the number of words including the name; negative for a minimum. Subcommands are written after a bar. */
const ARITIES: readonly (readonly [words: number, names: string])[] = [
  [-8, 'geosearchstore'],
  [-7, 'geosearch xnack xreadgroup'],
  [
    -6,
    'argrep georadius georadius_ro hexpire hexpireat hpexpire hpexpireat hsetex migrate xackdel ' +
      'xautoclaim xclaim',
  ],
  [
    -5,
    'arop blmpop bzmpop geoadd georadiusbymember georadiusbymember_ro hexpiretime hgetdel hgetex hpersist' +
      ' hpexpiretime hpttl httl trimslots vadd xadd xdelex xgroup|create xgroup|setid zrangestore',
  ],
  [
    -4,
    'acl|dryrun ardelrange armset arring arscan arset bitop cluster|addslotsrange cluster|delslotsrange ' +
      'cluster|meet cluster|migrateslots cluster|migration cluster|setslot cluster|slot-stats config|set ' +
      'geodist hmset hset lmpop msetex restore restore-asking vrange vsim xack xrange xread xrevrange xtrim' +
      ' zadd zdiffstore zinterstore zmpop zrange zrangebylex zrangebyscore zrevrange zrevrangebylex ' +
      'zrevrangebyscore zunionstore',
  ],
  [
    -3,
    'acl|deluser acl|setuser ardel arinsert arlastitems armget bitpos blpop brpop bzpopmax bzpopmin ' +
      'client|capa client|kill client|pause client|tracking client|unblock cluster|addslots ' +
      'cluster|delslots cluster|flushslot cluster|replicate cluster|syncslots command|getkeys ' +
      'command|getkeysandflags config|get copy eval eval_ro evalsha evalsha_ro expire expireat fcall ' +
      'fcall_ro function|load function|restore hdel hmget hscan lcs lpos lpush lpushx memory|usage ' +
      'module|load module|loadex mset msetnx pexpire pexpireat psync rpush rpushx sadd script|debug ' +
      'script|exists sdiffstore set sintercard sinterstore smismember srem sscan sunionstore vemb vlinks ' +
      'xdel xinfo|stream xpending xsetid zdiff zinter zintercard zmscore zrank zrem zrevrank zscan zunion',
  ],
  [
    -2,
    'acl acl|cat acl|genpass acl|log arinfo auth bitcount bitfield bitfield_ro client client|list cluster' +
      ' clusterscan cluster|failover cluster|reset commandlog command|docs command|info command|list config' +
      ' debug del delex exists function function|flush function|list geohash geopos getex hotkeys ' +
      'hotkeys|start hrandfield increx latency latency|histogram latency|reset lpop memory mget module ' +
      'object pfadd pfcount pfmerge psubscribe pubsub pubsub|channels pubsub|numsub pubsub|shardchannels ' +
      'pubsub|shardnumsub rpop scan script script|flush sdiff sinter slowlog slowlog|get sort sort_ro spop ' +
      'srandmember ssubscribe subscribe sunion touch unlink vrandmember watch xcfgset xgroup xinfo zpopmax ' +
      'zpopmin zrandmember',
  ],
  [
    -1,
    'bgsave command failover flushall flushdb hello info lolwut ping punsubscribe quit replconf shutdown ' +
      'sunsubscribe unsubscribe',
  ],
  [
    1,
    'asking bgrewriteaof dbsize discard exec lastsave monitor multi pfselftest randomkey readonly ' +
      'readwrite reset role save sync time unwatch',
  ],
  [
    2,
    'acl|help acl|list acl|load acl|save acl|users acl|whoami arcount arlen arnext client|getname ' +
      'client|getredir client|help client|id client|info client|trackinginfo client|unpause ' +
      'cluster|bumpepoch cluster|cancelslotmigrations cluster|flushslots cluster|getslotmigrations ' +
      'cluster|help cluster|info cluster|links cluster|myid cluster|myshardid cluster|nodes ' +
      'cluster|saveconfig cluster|shards cluster|slots commandlog|help command|count command|help ' +
      'config|help config|resetstat config|rewrite decr digest dump echo expiretime function|dump ' +
      'function|help function|kill function|stats get getdel hgetall hkeys hlen hotkeys|get hotkeys|help ' +
      'hotkeys|reset hotkeys|stop hvals incr keys latency|doctor latency|help latency|latest llen ' +
      'memory|doctor memory|help memory|malloc-stats memory|purge memory|stats module|help module|list ' +
      'object|help persist pexpiretime pttl pubsub|help pubsub|numpat scard script|help script|kill select ' +
      'slowlog|help slowlog|len slowlog|reset smembers strlen ttl type vcard vdim vinfo xgroup|help ' +
      'xinfo|help xlen zcard',
  ],
  [
    3,
    'acl|getuser append arget arseek client|caching client|import-source client|no-evict client|no-touch ' +
      'client|reply client|setname cluster|count-failure-reports cluster|countkeysinslot cluster|forget ' +
      'cluster|keyslot cluster|replicas cluster|set-config-epoch cluster|slaves commandlog|len ' +
      'commandlog|reset decrby delifeq function|delete getbit getset hexists hget hstrlen incrby ' +
      'incrbyfloat latency|graph latency|history lindex module|unload move object|encoding object|freq ' +
      'object|idletime object|refcount pfdebug publish rename renamenx replicaof rpoplpush script|load ' +
      'script|show setnx sismember slaveof spublish swapdb vgetattr vismember vrem wait xinfo|groups zscore',
  ],
  [
    4,
    'argetrange brpoplpush client|setinfo cluster|getkeysinslot commandlog|get getrange hincrby ' +
      'hincrbyfloat hsetnx lrange lrem lset ltrim psetex setbit setex setrange smove substr vsetattr ' +
      'waitaof xgroup|destroy xinfo|consumers zcount zincrby zlexcount zremrangebylex zremrangebyrank ' +
      'zremrangebyscore',
  ],
  [5, 'linsert lmove xgroup|createconsumer xgroup|delconsumer xidmprecord'],
  [6, 'blmove'],
]

const arities = new Map(
  ARITIES.flatMap(([words, names]) => names.split(' ').map((name) => [name, words] as const)),
)
const containers = new Set([...arities.keys()].flatMap((name) => name.split('|').slice(0, -1)))

/** The commands of the modules that come with Redis 8, such as `JSON.SET`. */
const OF_MODULE = /^(?:json|_?ft|search|ts|timeseries|bf|cf|cms|topk|tdigest)\./

/** The full name of the command in these words, such as `client|setname`; undefined if it does not exist. */
export const knownName = (words: readonly string[]): string | undefined => {
  const [first = '', second] = words
  const name = first.toLowerCase()
  const full =
    second !== undefined && containers.has(name) ? `${name}|${second.toLowerCase()}` : name
  return arities.has(full) || OF_MODULE.test(full) ? full : undefined
}

/** How many words a command takes after its first. */
export const argumentCounts = (name: string): { readonly least: number; readonly most: number } => {
  const words = arities.get(name) ?? -1
  return { least: Math.abs(words) - 1, most: words < 0 ? Infinity : words - 1 }
}

export const wrongNumber = (name: string): string =>
  `ERR wrong number of arguments for '${name}' command`

const SHOWN_MAX = 128

/** A text as C prints it: up to the first zero byte. */
const shownOf = (text: string, max = SHOWN_MAX): string => `${text.split('\0', 1)[0]}`.slice(0, max)

/** The error for an unknown command (server.c, commandCheckExistence). */
export const unknownCommand = ([name = '', ...words]: readonly string[]): string => {
  if (containers.has(name.toLowerCase())) {
    return `ERR unknown subcommand '${shownOf(`${words[0]}`)}'. Try ${name.toUpperCase()} HELP.`
  }
  let shown = ''
  for (const word of words) {
    if (shown.length >= SHOWN_MAX) break
    shown += `'${shownOf(word, SHOWN_MAX - shown.length)}' `
  }
  return `ERR unknown command '${shownOf(name)}', with args beginning with: ${shown}`
}

/** The error with which the server rejects these words before it executes them; undefined if there is none. */
export const mistakeIn = (words: readonly string[]): string | undefined => {
  const name = knownName(words)
  if (name === undefined) return unknownCommand(words)
  const { least, most } = argumentCounts(name)
  return words.length > least && words.length <= most + 1 ? undefined : wrongNumber(name)
}
