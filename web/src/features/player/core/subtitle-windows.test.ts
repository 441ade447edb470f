import { expect, test } from 'vitest'
import { cuesOf, nextWindow } from './subtitle-windows'

test.each([
  ['the first window is short, also if much is buffered', undefined, 600.25, 700, [600.25, 603]],
  ['a seek back starts again', { from: 600, to: 630 }, 20, 20, [20, 22]],
  ['a seek forward starts again', { from: 600, to: 630 }, 630, 640, [630, 632]],
  ['nothing is loaded long before it is needed', { from: 0, to: 30 }, 21, 90, undefined],
  ['a window stays within the buffered picture', { from: 0, to: 30 }, 23, 41, [30, 41]],
  ['a window has at most 30 s', { from: 0, to: 30 }, 23, 900, [30, 60]],
  ['the picture goes first on a slow line', { from: 0, to: 30 }, 26, 29, undefined],
  ['cues that are due do not wait for it', { from: 0, to: 30 }, 28.5, 29, [30, 32]],
])('%s', (_, loaded, time, buffered, want) => {
  const window = nextWindow(loaded, time, buffered)
  expect(window && [window.from, window.to]).toEqual(want)
})

test('the cues of a window are read', () => {
  expect(cuesOf('WEBVTT\n')).toEqual([])
  const vtt =
    'WEBVTT\n\n01:00:01.500 --> 01:00:03.000\n<i>One</i>\ntwo\n\n100:00:00.000 --> 100:00:01.250 line:0\n&lt;b&gt;\n'
  expect(cuesOf(vtt)).toEqual([
    { start: 3601.5, end: 3603, text: '<i>One</i>\ntwo', atTop: false },
    { start: 360_000, end: 360_001.25, text: '&lt;b&gt;', atTop: true },
  ])
})
