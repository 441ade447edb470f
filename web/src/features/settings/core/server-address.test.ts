import { expect, test } from 'vitest'
import { androidLink } from './server-address'

test.each([
  [
    'https://films.example.org/settings',
    'teleplay://server?address=https%3A%2F%2Ffilms.example.org',
  ],
  ['http://192.168.1.5:8000/settings', 'teleplay://server?address=http%3A%2F%2F192.168.1.5%3A8000'],
  ['http://localhost:8000/settings', undefined],
  ['http://127.0.0.1:8000/settings', undefined],
  ['http://0.0.0.0:8000/settings', undefined],
  ['http://[::1]:8000/settings', undefined],
])('the link for the Android app at %s', (page, link) => {
  expect(androidLink(new URL(page))).toBe(link)
})
