import { expect, test } from 'vitest'
import { joinFacts } from './lists'

test('a right-to-left name does not pull the following number to its side', () => {
  expect(joinFacts(['فرقة', 2024, '', false, '3 songs'])).toBe('\u2068فرقة\u2069 · 2024 · 3 songs')
})
