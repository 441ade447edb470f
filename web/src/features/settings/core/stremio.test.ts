import { expect, test } from 'vitest'
import { addOnAddress, installLink, localOrigin } from './stremio'

test.each([
  ['https://films.example.org', 'stremio://films.example.org/stremio/KEY/manifest.json'],
  [
    'https://a.duckdns.org:8443',
    'stremio:///addons?addon=https%3A%2F%2Fa.duckdns.org%3A8443%2Fstremio%2FKEY%2Fmanifest.json',
  ],
])('the link for %s keeps the port', (origin, link) => {
  expect(installLink(addOnAddress(origin, 'KEY'))).toBe(link)
})

test('plain HTTP works only on the server’s own computer', () => {
  expect(localOrigin(new URL('http://localhost:8000'))).toBe('http://127.0.0.1:8000')
  expect(localOrigin(new URL('http://192.168.1.5:8000'))).toBeUndefined()
})
