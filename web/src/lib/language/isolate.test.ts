import { expect, test } from 'vitest'
import { speak } from '@/testing/language'
import { isolate, withoutMarks } from './isolate'

test('a name can neither end its isolate nor leave it open', () => {
  expect(isolate('a\u2069\u202eb')).toBe('\u2068a\u202eb\u2069')
  expect(isolate('a\u2067b')).toBe('\u2068a\u2067b\u2069\u2069')
})

test('isolates nest, and can be removed', () => {
  speak('ar')
  const text = isolate(`${isolate('a')} b`)
  expect(text).toBe('\u2068\u2068a\u2069 b\u2069')
  expect(withoutMarks(text)).toBe('a b')
})
