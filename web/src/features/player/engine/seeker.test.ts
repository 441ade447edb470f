import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { Seeker } from './seeker'

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

/** Skips 200 ms apart in an element that has the first 25 seconds. `visited` gets its seeks. */
function skipTo(...places: number[]) {
  const visited: number[] = []
  const media = {
    playbackRate: 1.5,
    buffered: { length: 1, start: () => 0, end: () => 25 },
    set currentTime(to: number) {
      visited.push(to)
    },
  }
  const seeker = new Seeker(media)
  for (const [n, to] of places.entries()) {
    if (n > 0) vi.advanceTimersByTime(200)
    seeker.seek(to)
  }
  return { seeker, media, visited }
}

test('a single seek begins at once, and so does a later one', () => {
  const { seeker, visited } = skipTo(600)
  expect(visited).toEqual([600])
  vi.advanceTimersByTime(250)
  seeker.seek(900)
  expect(visited).toEqual([600, 900])
})

test('a series shows the buffered places, and loads only its last one', () => {
  const { seeker, media, visited } = skipTo(10, 20, 30, 40, 50)
  expect([visited, seeker.aim, media.playbackRate]).toEqual([[10, 20], 50, 0])
  vi.advanceTimersByTime(250)
  expect([visited, seeker.aim, media.playbackRate]).toEqual([[10, 20, 50], undefined, 1.5])
})

test('a series that returns to the buffer, or is cancelled, loads nothing', () => {
  const [returned, cancelled] = [skipTo(20, 30, 20), skipTo(20, 30)]
  cancelled.seeker.cancel()
  vi.runAllTimers()
  expect([returned.visited, cancelled.visited]).toEqual([[20, 20], [20]])
  expect([returned.media.playbackRate, cancelled.media.playbackRate]).toEqual([1.5, 1.5])
})
