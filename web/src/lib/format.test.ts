import { expect, test } from 'vitest'
import { formatDay, formatSize, formatTime, spokenTime } from './format'
import { count } from './texts/admin/count'

const files = { one: '# file', other: '# files' }

test.each([
  [0, '0 bytes'],
  [1, '1 byte'],
  [1023, '1023 bytes'],
  [1024, '1.0 KB'],
  [10_239, '10 KB'],
  [41_300_000, '39 MB'],
  [734_003_200, '700 MB'],
  [2 ** 30 - 1, '1.0 GB'],
  [2 ** 32 - 1, '4.0 GB'],
])('%d bytes are %s', (bytes, said) => expect(formatSize(bytes)).toBe(said))

test.each([
  [-1, '0:00'],
  [5.9, '0:05'],
  [65, '1:05'],
  [3725, '1:02:05'],
])('%d seconds are %s', (seconds, said) => expect(formatTime(seconds)).toBe(said))

test.each([
  [0, '0 seconds'],
  [61, '1 minute 1 second'],
  [7200, '2 hours'],
])('%d seconds are spoken as %s', (seconds, said) => expect(spokenTime(seconds)).toBe(said))

test('counts', () => {
  expect(count(1, files)).toBe('1 file')
  expect(count(1200, files)).toBe('1,200 files')
})

test('days', () => {
  const now = new Date(2026, 4, 3, 12)
  const at = (...day: [number, number, number]) =>
    formatDay(new Date(...day, 23).toISOString(), now)
  expect(at(2026, 4, 3)).toBe('today')
  expect(at(2026, 4, 2)).toBe('yesterday')
  expect(at(2026, 3, 30)).toBe('30 Apr')
  expect(at(2024, 3, 30)).toBe('30 Apr 2024')
})
