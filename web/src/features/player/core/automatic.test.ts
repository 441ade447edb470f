import { expect, test } from 'vitest'
import { fitting, nodesAreAhead, Patience, RateMeter, runsOut } from './automatic'
import { NO_KEYFRAMES } from './keyframes'
import { startOf } from './playback'

const rungs = [
  { file: 1, bitrate: 20e6 },
  { file: 2, bitrate: 3e6 },
  { file: 1, quality: 720, bitrate: 4e6 },
  { file: 1, quality: 480, bitrate: 1.5e6 },
  { file: 1, quality: 360, bitrate: 0.7e6 },
]

test.each([
  [25e6, 0],
  [21e6, 1],
  [3e6, 3],
  [1.6e6, 4],
  [0.1e6, 4],
])('a line of %d gets rung %d: a version before a conversion', (rate, want) => {
  expect(fitting(rungs, rate)).toBe(rungs[want])
})

test('a slow line matters only when the buffer is low, and more at a higher speed', () => {
  const state = { ...startOf(600, 100), waiting: false, buffered: 103 }
  expect(runsOut(state, 2e6, 3e6)).toBe(true)
  expect(runsOut(state, 2.9e6, 3e6)).toBe(false)
  expect(runsOut({ ...state, speed: 2 }, 4e6, 3e6)).toBe(true)
  expect(runsOut({ ...state, buffered: 160 }, 2e6, 3e6)).toBe(false)
  expect(runsOut({ ...state, buffered: 160, waiting: true }, 2e6, 3e6)).toBe(true)
})

test.each([
  ['has a minute more', 170, 0, true],
  ['has some seconds more and a faster line', 110, 1e6, true],
  ['has some seconds more and a line that is as slow', 110, 0.25e6, false],
  ['lacks the next bytes', 103, 1e6, false],
])("the viewer's line is blamed or not if the node %s", (_, end, rate, want) => {
  const supply = { size: 600, ranges: [{ start: 0, end }], telegram: true, rate }
  const state = { ...startOf(600, 100), buffered: 103, supply }
  expect(nodesAreAhead(NO_KEYFRAMES, state, 2e6)).toBe(want)
})

test('a rate is that of the last five seconds, and an outage has none', () => {
  const meter = new RateMeter()
  const rates = [9, 1, 1, 2, 2, 4, 0, 0, 5, 5, 5, 5].map((bits) => {
    meter.add(bits, 1)
    return meter.rate ?? '-'
  })
  expect(rates.join(' ')).toBe('- - - - 3 2 1.8 - - - - 4')
})

test('each step up that was taken back doubles the checks for the next', () => {
  const patience = new Patience()
  const checksUntilUp = () => Array.from({ length: 99 }).findIndex(() => patience.allows(true)) + 1
  expect([true, false, true].map((isGood) => patience.allows(isGood))).not.toContain(true)
  patience.stepDown()
  const counts = [false, false, true, false].map((mayBeConverter) => {
    const count = checksUntilUp()
    patience.stepDown(mayBeConverter)
    return count
  })
  expect(counts).toEqual([2, 4, 8, 64])
})
