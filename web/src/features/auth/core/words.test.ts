import { expect, test } from 'vitest'
import { initData } from './init-data'
import { linkKey } from './link-key'
import { initialsOf, nameOf } from '@/lib/name-of'
import { safeReturn } from './return-to'

test.each([
  ['/', '/'],
  ['/folder/5?sort=name', '/folder/5?sort=name'],
  ['/watch/7', '/watch/7'],
  ['//evil.example', '/'],
  ['/\\evil.example', '/'],
  ['/\t/evil.example', '/'],
  ['https://evil.example', '/'],
  ['javascript:alert(1)', '/'],
  ['/login?next=/login', '/'],
  ['/auth', '/'],
  ['/authors', '/authors'],
  [undefined, '/'],
  [5, '/'],
])('%o leads back to %s', (next, to) => expect(safeReturn(next)).toBe(to))

test('the key of a link', () => {
  expect(linkKey('#k=abc_-1')).toBe('abc_-1')
  expect(linkKey('k=abc')).toBe('abc')
  expect(linkKey('#other')).toBeUndefined()
  expect(linkKey('')).toBeUndefined()
})

test('names', () => {
  const ada = { first_name: 'Ada', last_name: 'Lovelace', username: 'ada' }
  expect(nameOf(ada)).toBe('Ada Lovelace')
  expect(initialsOf(ada)).toBe('AL')
  expect(nameOf({ ...ada, first_name: null, last_name: null })).toBe('ada')
  expect(nameOf({ first_name: null, last_name: null, username: null })).toBe('you')
})

test('Telegram’s words for who opens the app', () => {
  const words = 'user=%7B%22id%22%3A7%7D&hash=ab'
  expect(initData(`#tgWebAppData=${encodeURIComponent(words)}&tgWebAppVersion=8.0`)).toBe(words)
  expect(initData('#k=abc')).toBeUndefined()
})
