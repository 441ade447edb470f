import { sha256 } from '@noble/hashes/sha2.js'
import { bytesToHex } from '@noble/hashes/utils.js'

const SAMPLES = 5
const SAMPLE = 65_536

/** The file is gone, has changed since it was chosen, or may not be read. */
export class UnreadableError extends Error {}

/** Returns bytes of a file. Throws UnreadableError. */
export async function readBytes(file: Blob, start: number, end: number): Promise<ArrayBuffer> {
  const bytes = await file
    .slice(start, end)
    .arrayBuffer()
    .catch(() => undefined)
  if (bytes?.byteLength !== end - start) throw new UnreadableError()
  return bytes
}

/**
 * Returns the same text for a file as the server's package internal/ingest/fingerprint. The hash comes
 * from a library, because a page on plain HTTP has no crypto.subtle.
 */
export async function fingerprintOf(file: Blob): Promise<string> {
  const sample = (_: unknown, i: number) => {
    const start = Math.floor((i * (file.size - SAMPLE)) / (SAMPLES - 1))
    return readBytes(file, start, start + SAMPLE)
  }
  const samples =
    file.size <= SAMPLES * SAMPLE
      ? [readBytes(file, 0, file.size)]
      : Array.from({ length: SAMPLES }, sample)
  const hash = sha256.create()
  for (const bytes of await Promise.all(samples)) hash.update(new Uint8Array(bytes))
  return `s1:${bytesToHex(hash.digest()).slice(0, 32)}`
}
