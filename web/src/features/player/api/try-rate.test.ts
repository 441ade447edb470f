import { http, HttpResponse } from 'msw'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { failure, server } from '@/testing/server'
import { Arrivals, tryRate } from './try-rate'

const ranges = [
  { start: 0, end: 100 },
  { start: 1_000, end: 9_000 },
]
const supply = { size: 10_000, ranges, telegram: true, rate: 0 }

beforeEach(() => void vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] }))
afterEach(() => void vi.useRealTimers())

test('a trial asks for two seconds of the wanted rate, from the longest cached range', async () => {
  const asked: unknown[] = []
  server.use(
    http.get('/api/stream/1', ({ request }) => {
      asked.push(request.headers.get('Range'))
      return new HttpResponse(new Uint8Array(2_000), { status: 206 })
    }),
  )
  // Bytes that arrive at once count as a millisecond.
  expect(await tryRate('/api/stream/1', supply, 8_000)).toBe(16e6)
  await tryRate('/api/stream/1', supply, 1e6)
  expect(asked).toEqual(['bytes=1000-2999', 'bytes=1000-8999'])
})

test('a trial that fails, or that has no cached bytes, finds no rate', async () => {
  server.use(http.get('/api/stream/1', () => failure(410, 'file_missing')))
  expect(await tryRate('/api/stream/1', supply, 8_000)).toBe(0)
  expect(await tryRate('/api/stream/1', { ...supply, ranges: [] }, 8_000)).toBe(0)
})

test('the time of an answer counts while it arrives, but an outage does not', async () => {
  const arrivals = new Arrivals()
  const { readable, writable } = new TransformStream<Uint8Array>()
  const writer = writable.getWriter()
  arrivals.count(new Response(readable))
  for (const [n, ms] of [500, 30_000, 250].entries()) {
    vi.advanceTimersByTime(ms)
    await writer.write(new Uint8Array(100))
    while (arrivals.bits === 800 * n) await new Promise(setImmediate)
  }
  expect([arrivals.bits, arrivals.seconds]).toEqual([2_400, 0.75])
})
