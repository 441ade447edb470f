import { expect, test } from 'vitest'
import { connectTexts } from '@/lib/texts/settings'
import { type Device, waysOf } from './ways'

const devices = Object.keys(connectTexts.devices).filter((name) => name !== 'stremio') as Device[]
const home = new URL('http://192.168.1.5:8000/settings')

test.each(devices)('%s has a way that needs no setting', (device) => {
  expect(waysOf(device, home).some(({ path }) => path !== '/jellyfin')).toBe(true)
})

test.each([
  ['kodi', home.href, /\(HTTP\).*`192\.168\.1\.5`.*port `8000`/],
  ['kodi', 'https://films.example.org/settings', /\(HTTPS\).*`films\.example\.org`.*port `443`/],
  ['kodi', 'http://nas/settings', /\(HTTP\).*`nas`.*port `80`/],
  ['linux', home.href, /`dav:\/\/192\.168\.1\.5:8000\/dav\/`.*`webdav:\/\//],
  ['linux', 'https://http.example.org/', /`davs:\/\/http\.example\.org\/dav\/`.*`webdavs:\/\//],
] as const)('the steps for %s at %s have the parts of the address', (device, page, want) => {
  expect(waysOf(device, new URL(page))[0].steps.join(' ')).toMatch(want)
})
