import { expect, test } from 'vitest'
import { repeated } from './held-key'

/** Returns the steps of a key that repeats every so many ms for seven seconds. */
function steps(every: number, direction: number, from: number, duration: number): number[] {
  const taken = []
  let key = { aim: from, steps: 0, at: -Infinity }
  for (let at = 0; at < 7_000; at += every) {
    const next = repeated(key, direction, at, duration)
    if (next.aim !== key.aim) taken.push(next.aim - key.aim)
    key = next
  }
  return taken
}

test('a held key seeks faster and faster, at any rate of the keyboard', () => {
  expect([...new Set(steps(25, 1, 0, 7_200))]).toEqual([10, 30, 60, 120, 300])
  expect(steps(125, 1, 0, 7_200)).toEqual(steps(25, 1, 0, 7_200))
})

test('a short film has small steps, and they end at its ends', () => {
  expect([...new Set(steps(25, 1, 0, 600))]).toEqual([10, 30])
  expect(steps(25, -1, 25, 600)).toEqual([-10, -10, -5])
})
