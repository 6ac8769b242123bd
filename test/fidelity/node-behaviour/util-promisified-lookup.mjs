// `promisify` knows that the callback of `dns.lookup` has two values. An address needs no server.
import { lookup } from 'node:dns'
import { promisify } from 'node:util'

void promisify(lookup)('127.0.0.1').then(({ address, family }) => console.log(address, family))
