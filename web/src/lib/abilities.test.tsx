import { afterEach, expect, test, vi } from 'vitest'
import { abilities, hlsPlayer } from './abilities'

function browser(name: string, types: RegExp, ...globals: string[]) {
  vi.spyOn(navigator, 'userAgent', 'get').mockReturnValue(`Mozilla/5.0 ${name}/145.0`)
  vi.spyOn(HTMLMediaElement.prototype, 'canPlayType').mockImplementation((type) =>
    types.test(type) ? 'maybe' : '',
  )
  for (const name of globals) vi.stubGlobal(name, Object)
}

afterEach(() => void vi.unstubAllGlobals())

test.each([
  ['Chrome', 'mp4,mkv,h264,aac,pgs,hls'],
  ['Firefox', 'mp4,h264,aac,slow-mkv,pgs,hls'],
])('%s knows Matroska, and says %s', (name, can) => {
  browser(name, /mp4$|matroska|avc1.64|mp4a/, 'MediaSource')
  expect(abilities(true)).toBe(can)
})

test.each([
  [['MediaSource'], 'library'],
  [['MediaSource', 'WebKitPlaybackTargetAvailabilityEvent'], 'browser'],
  [[], 'browser'],
])('a browser that knows HLS and has %s plays it with the %s', (globals, player) => {
  browser('Any', /mpegurl/, ...globals)
  expect(hlsPlayer()).toBe(player)
})

test.each([
  [2, 'pgs'],
  [6, 'pgs,surround'],
])('with %d speakers it says %s', (maxChannelCount, can) => {
  vi.stubGlobal(
    'AudioContext',
    class {
      destination = { maxChannelCount }
      close = () => Promise.resolve()
    },
  )
  expect(abilities(true)).toBe(can)
})

test.each([
  ['AppleWebKit/605.1.15 Version/18.0 Safari', 'pgs,hls,zero-segments'],
  ['AppleWebKit/605.1.15 CriOS', 'pgs,hls,zero-segments'],
  ['AppleWebKit/537.36 Chrome', 'pgs,hls'],
  ['Tizen AppleWebKit/537.36 TV Safari', 'pgs,hls'],
])('%s says %s', (name, can) => {
  browser(name, /mpegurl/)
  expect(abilities(false)).toBe(can)
})
