// Runs what users of a released version keep and wrote against a built checkout: `node check.mjs CHECKOUT`.
// Prints what broke, and exits with 1 if anything did. `--only TEXT` runs the parts with this text in their name.
// `--record` writes `expected/` anew, with the release itself.
import { checkAdditions } from '../additions.mjs'
import { COMMAND_LINES } from './command-lines.mjs'

await checkAdditions(import.meta.dirname, COMMAND_LINES, ['d63b989f', 'af93f3fc'])
