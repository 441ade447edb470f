import { sha256 } from '@noble/hashes/sha2.js'
import { bytesToHex } from '@noble/hashes/utils.js'
import { readBytes, UnreadableError } from './fingerprint'
import { PART } from './piece-size'
import type { Range } from './pieces'

// The checksums and hashes of the server's package internal/ingest/fingerprint.

/** The sums of the parts that have been read, by their offsets. */
const known = new WeakMap<Blob, Map<number, Uint8Array>>()

/** The browser's own SHA-256 is faster, but a page on plain HTTP does not have it. */
async function sumOf(bytes: Uint8Array<ArrayBuffer>): Promise<Uint8Array> {
  const { subtle } = crypto as Partial<Crypto>
  return subtle ? new Uint8Array(await subtle.digest('SHA-256', bytes)) : sha256(bytes)
}

const checksumOf = (sum: Uint8Array) => bytesToHex(sum).slice(0, 16)

/** Returns the checksum of a request without bytes of a file. */
export const checksumOfText = (text: string) => checksumOf(sha256(new TextEncoder().encode(text)))

/** Returns the sum of a part. Throws UnreadableError if the part had other bytes before. */
async function notePart(file: Blob, start: number, bytes: Uint8Array<ArrayBuffer>) {
  const sums = known.get(file) ?? new Map<number, Uint8Array>()
  known.set(file, sums)
  const [before, sum] = [sums.get(start), await sumOf(bytes)]
  if (before && checksumOf(before) !== checksumOf(sum)) throw new UnreadableError()
  sums.set(start, sum)
  return sum
}

/** Returns the checksums of the piece of a file that begins at `start`. Throws UnreadableError. */
export async function checksumsOf(file: Blob, start: number, piece: ArrayBuffer): Promise<string> {
  const checksums = []
  for (let at = 0; at < piece.byteLength; at += PART) {
    const bytes = new Uint8Array(piece).subarray(at, at + PART)
    checksums.push(checksumOf(await notePart(file, start + at, bytes)))
  }
  return checksums.join()
}

/** Returns the hash of a file without the parts in these ranges. Throws UnreadableError. */
export async function hashOf(file: Blob, signal: AbortSignal, without: Range[] = []) {
  const hash = sha256.create()
  for (let at = 0; at < file.size; at += PART) {
    if (without.some(({ start, end }) => start <= at && at < end)) continue
    signal.throwIfAborted()
    const read = async () =>
      new Uint8Array(await readBytes(file, at, Math.min(at + PART, file.size)))
    hash.update(known.get(file)?.get(at) ?? (await notePart(file, at, await read())))
  }
  return `h1:${bytesToHex(hash.digest())}`
}
