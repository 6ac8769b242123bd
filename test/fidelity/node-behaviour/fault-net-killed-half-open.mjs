// Writes after the server was killed: the first one is sent, and the second one fails. (It prints "kill" when that should happen.)
import net from 'node:net'
const socket = net.connect({
  port: Number(process.env.PORT ?? 6379),
  host: '127.0.0.1',
  allowHalfOpen: true,
})
for (const name of ['end', 'close', 'error'])
  socket.on(name, (value) => console.log(name, value?.message ?? value))
const write = () => socket.write('PING\r\n', (error) => console.log('written', error?.code))
socket.resume().on('end', () => {
  write()
  setTimeout(write, 100)
})
setTimeout(() => console.log('kill'), 500)
