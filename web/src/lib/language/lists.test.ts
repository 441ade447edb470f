import { expect, onTestFinished, test, vi } from 'vitest'
import { speak } from '@/testing/language'
import { joinFacts } from './lists'

test('a right-to-left name does not pull the following number to its side', () => {
  expect(joinFacts(['فرقة', 2024, '', false, '3 songs'])).toBe('\u2068فرقة\u2069 · 2024 · 3 songs')
})

test('Chrome 77 gets embeddings instead of isolates', () => {
  speak('ar')
  vi.stubGlobal('navigator', { userAgent: 'Chrome/77.0' })
  onTestFinished(() => void vi.unstubAllGlobals())
  expect(joinFacts(['Band', 'فرقة'])).toBe('\u202aBand\u202c\u200f · \u202bفرقة\u202c\u200f')
})
