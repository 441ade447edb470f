import { expect, test } from 'vitest'
import { isAtHome, landing, NO_KEYFRAMES, resumePoint } from './keyframes'

// The film has most of its bytes in its second minute, and no keyframe from 2:00 to 2:30.
const keyframes = {
  times: [10, 20, 60, 64, 70, 80, 120, 150],
  offsets: [10, 20, 60, 100, 200, 400, 900, 950],
}

function at(time: number, ...cached: [start: number, end: number][]) {
  const ranges = cached.map(([start, end]) => ({ start, end }))
  const supply = { size: 1_000, ranges, telegram: true, rate: 0 }
  return { time, duration: 180, buffered: time + 2, supply }
}

test.each([
  ['the nearest keyframe after it', at(15), 68, 70],
  ['the nearest keyframe before it', at(15), 66, 64],
  ['a keyframe also when it goes back', at(170), 83, 80],
  ['its target if no keyframe is near', at(15), 135, 135],
  ['its target at the beginning', at(100), 8, 8],
  ['its target at the end', { ...at(15), duration: 152 }, 152, 152],
  ['its target in the buffer', at(65), 66, 66],
  ['its target at home', at(15, [200, 400]), 73, 73],
  ['a keyframe if the bytes before the target are missing', at(15, [210, 400]), 73, 70],
  ['a keyframe if the bytes after the target are missing', at(15, [200, 270]), 73, 70],
  ['a keyframe while nothing is known of the cache', { ...at(15), supply: undefined }, 73, 70],
  ['a further keyframe rather than where it is', at(64), 66.5, 70],
  ['its target rather than in the other direction', at(81), 84, 84],
  ['its target rather than where it is, when it goes back', at(80.5), 76, 76],
])('a seek lands on %s', (_, place, to, want) => {
  expect(landing(keyframes, place, to)).toBe(want)
})

test.each([
  [at(79), 70],
  [at(70), 70],
  [at(79, [200, 500]), 79],
  [at(140), 140],
  [at(8), 8],
])('a film resumes at the keyframe before, unless that is far or at home: %#', (place, want) => {
  expect(resumePoint(keyframes, place)).toBe(want)
})

test('without keyframes, seeks are exact, and bytes are proportional to seconds', () => {
  const place = at(15, [500, 750])
  expect(landing(NO_KEYFRAMES, place, 68)).toBe(68)
  expect([135, 136].map((to) => isAtHome(NO_KEYFRAMES, place, 90, to))).toEqual([true, false])
})
