/** The encoding of ZooKeeper's messages (zookeeper.jute): big-endian numbers, strings after their length. */

/** Builds a message. */
export class Writer {
  private readonly parts: Buffer[] = []

  int(value: number): this {
    const part = Buffer.alloc(4)
    part.writeInt32BE(value)
    return this.add(part)
  }

  long(value: bigint): this {
    const part = Buffer.alloc(8)
    part.writeBigInt64BE(value)
    return this.add(part)
  }

  bool(value: boolean): this {
    return this.add(Buffer.from([value ? 1 : 0]))
  }

  bytes(value: string | Buffer): this {
    const part = Buffer.from(value as string)
    return this.int(part.length).add(part)
  }

  strings(values: readonly string[]): this {
    this.int(values.length)
    for (const value of values) this.bytes(value)
    return this
  }

  /** The whole message, after its length. */
  packet(): Buffer {
    const body = Buffer.concat(this.parts)
    const length = Buffer.alloc(4)
    length.writeInt32BE(body.length)
    return Buffer.concat([length, body])
  }

  private add(part: Buffer): this {
    this.parts.push(part)
    return this
  }
}

/** Reads a message from its beginning. */
export class Reader {
  private at = 0
  private readonly buffer: Buffer

  constructor(buffer: Buffer) {
    this.buffer = buffer
  }

  int(): number {
    this.at += 4
    return this.buffer.readInt32BE(this.at - 4)
  }

  long(): bigint {
    this.at += 8
    return this.buffer.readBigInt64BE(this.at - 8)
  }

  bool(): boolean {
    return this.buffer[this.at++] === 1
  }

  bytes(): Buffer {
    const length = Math.max(0, this.int())
    this.at += length
    return this.buffer.subarray(this.at - length, this.at)
  }

  text(): string {
    return this.bytes().toString()
  }

  strings(): string[] {
    return Array.from({ length: this.int() }, () => this.text())
  }
}
