import { expect, test } from 'vitest'
import {
  cachedAhead,
  isCutOff,
  missingByte,
  nextShown,
  stretchesOf,
  type Supply,
  SupplyMeter,
  uncachedByte,
  waitFor,
} from './supply'

/** A film of 1,000 s with 1,000 bytes a second. The ranges are in seconds. */
function aSupply(ranges: [number, number][], more: Partial<Supply> = {}): Supply {
  const bytes = ranges.map(([start, end]) => ({ start: start * 1_000, end: end * 1_000 }))
  return { size: 1_000_000, ranges: bytes, telegram: true, rate: 0, ...more }
}
const at = (time: number, speed = 1) => ({ time, duration: 1_000, speed })
const twoParts = aSupply([
  [0, 100],
  [900, 1_000],
])

test('only a file with missing bytes is cut off', () => {
  expect(isCutOff({ ...twoParts, telegram: false })).toBe(true)
  expect(isCutOff(aSupply([[0, 1_000]], { telegram: false }))).toBe(false)
  expect(isCutOff(twoParts)).toBe(false)
  expect(isCutOff(undefined)).toBe(false)
})

test.each([
  [10, 10_000, 90],
  [80, 100_000, 20],
  [500, 500_000, 0],
  [950, 950_000, Infinity],
])('at second %d a film lacks byte %d, and has %d s ahead', (time, byte, ahead) => {
  expect(missingByte(twoParts, at(time))).toBe(byte)
  expect(cachedAhead(twoParts, at(time))).toBe(ahead)
})

test('an uncached byte is in one of the gaps', () => {
  const supply = aSupply([[100, 900]])
  expect([0, 0.25, 0.5, 0.999999].map((random) => uncachedByte(supply, random))).toEqual([
    0, 50_000, 900_000, 999_999,
  ])
  expect(uncachedByte(aSupply([[0, 1_000]]), 0.5)).toBe(0)
})

test('the timeline leaves out what is too short to see', () => {
  const supply = aSupply([
    [0, 250],
    [500, 501],
  ])
  expect(stretchesOf(supply)).toEqual([{ start: 0, end: 0.25 }])
})

test.each<[string, Supply, number, number | undefined]>([
  ['a fast line', aSupply([], { rate: 1_300 }), 1, 0],
  ['a line that is just fast enough', aSupply([], { rate: 1_000 }), 1, 250],
  ['half of the film’s rate', aSupply([], { rate: 500 }), 1, 1_500],
  ['the same at double speed', aSupply([], { rate: 1_000 }), 2, 750],
  ['enough is cached', aSupply([[0, 610]], { rate: 500 }), 1, 0],
  ['a cached end does not help the beginning', aSupply([[400, 1_000]], { rate: 500 }), 1, 600],
  ['another viewer takes most of the line', aSupply([], { rate: 500, growth: 200 }), 1, 5_250],
  ['nothing is fetched ahead', aSupply([], { rate: 500, growth: 0 }), 1, Infinity],
  ['the server knows no rate', aSupply([], { growth: 500 }), 1, 1_500],
  ['nobody knows a rate', aSupply([]), 1, undefined],
  ['no Telegram', aSupply([], { rate: 500, telegram: false }), 1, undefined],
  ['all is at home', aSupply([[0, 1_000]], { telegram: false }), 1, 0],
])('the wait: %s', (_, supply, speed, seconds) => {
  const wait = waitFor(supply, at(0, speed))
  expect(wait && Math.round(wait)).toBe(seconds)
})

test('after the wait no film runs out, and a much shorter one is not enough', () => {
  let seed = 38
  const random = (most: number) => (seed = (seed * 48_271) % 2_147_483_647) % most
  for (let round = 0; round < 200; round++) {
    const edges = [...new Set(Array.from({ length: 6 }, () => random(1_000)))].sort((a, b) => a - b)
    const ranges = [0, 2, 4].flatMap((i) => (edges[i + 1] ? [edges.slice(i, i + 2)] : []))
    const [rate, from] = [100 + random(900), random(1_000)]
    const wait = waitFor(aSupply(ranges as [number, number][], { rate }), at(from)) ?? NaN
    /** Fetches second after second, and reports whether each arrives before it has played. */
    const isInTime = (wait: number, rate: number) => {
      let clock = 0
      for (let second = from; second < 1_000; second++) {
        if (!ranges.some(([start = 0, end = 0]) => start <= second && second < end))
          clock += 1_000 / rate
        if (clock > wait + second + 1 - from) return false
      }
      return true
    }
    expect(isInTime(wait, rate), `round ${round}`).toBe(true)
    if (wait > 1) expect(isInTime(wait - 1, 0.8 * rate), `round ${round}`).toBe(false)
  }
})

test.each([
  ['counts down', 100, 104, true, 99],
  ['stands while the film plays', 100, 104, false, 100],
  ['follows a clear change', 100, 200, true, 200],
  ['does not pass the last second', 1, 3, true, 1],
  ['loses its estimate', 100, Infinity, true, Infinity],
  ['gets an estimate', Infinity, 100, true, 100],
])('the wait that is shown %s', (_, shown, estimate, counting, next) =>
  expect(nextShown(shown, estimate, counting)).toBe(next),
)

test('the growth is known after a minute, and is measured again after an outage', () => {
  const meter = new SupplyMeter()
  const add = (second: number, cached: number, telegram = true) =>
    meter.add(aSupply([[0, cached]], { telegram }), second * 1_000).growth
  expect([add(0, 10), add(40, 30), add(80, 50), add(160, 50), add(200, 50)]).toEqual([
    ...[undefined, undefined],
    ...[500, 500 / 3, 0],
  ])
  expect([add(210, 50, false), add(220, 50), add(280, 110)]).toEqual([undefined, undefined, 1_000])
})

test('a single high or low rate of the line does not count', () => {
  const meter = new SupplyMeter()
  const rates = [0, 500, 2_000, 500, 100].map((rate, i) => meter.add(aSupply([], { rate }), i).rate)
  expect(rates).toEqual([0, 500, 500, 500, 500])
})
