import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test, vi } from 'vitest'
import { fingerprintOf, UnreadableError } from './fingerprint'
import { hashOf } from './hash'

const path = join(
  import.meta.dirname,
  '../../../../../internal/ingest/fingerprint/testdata/vectors.json',
)
const { vectors, hashes } = JSON.parse(readFileSync(path, 'utf8')) as {
  vectors: { size: number; fingerprint: string }[]
  hashes: { size: number; hash: string }[]
}

/** A file whose byte i is i mod 251. It has only `length` of its bytes. */
function pattern(size: number, length = size): Blob {
  const slice = (start: number, end: number) =>
    new Blob([
      Uint8Array.from({ length: Math.min(end, length) - start }, (_, i) => (start + i) % 251),
    ])
  return { size, slice } as Blob
}

test.each(vectors)(
  'a file of $size bytes has the fingerprint that the server computes',
  async (v) => {
    expect(await fingerprintOf(pattern(v.size))).toBe(v.fingerprint)
  },
)

test.each(hashes)('a file of $size bytes has the hash that the server computes', async (v) => {
  const { signal } = new AbortController()
  expect(await hashOf(pattern(v.size), signal)).toBe(v.hash)
  vi.stubGlobal('crypto', {}) // as on plain HTTP
  const onPlainHttp = await hashOf(pattern(v.size), signal).finally(vi.unstubAllGlobals)
  expect(onPlainHttp).toBe(v.hash)
})

test('a file that has become shorter has no fingerprint', async () => {
  await expect(fingerprintOf(pattern(1_000_000, 999_999))).rejects.toThrow(UnreadableError)
})
