/** Node loads this into the processes that tests start. They end before it pays to optimize any but their hottest functions. */

// Ten times the default. Only the V8 of Node 20 has this flag.
if (process.versions.v8.startsWith('11.3.'))
  require('node:v8').setFlagsFromString('--interrupt-budget=675840')
