import { expect, test } from 'vitest'
import { hasContent } from './frame'

test.each<[string, boolean, (pixel: number) => number]>([
  ['black', false, () => 0],
  ['white', false, () => 255],
  ['grey with noise', false, (n) => 120 + (n % 9)],
  ['a white title on black', false, (n) => (n < 5 ? 255 : 0)],
  ['a dim scene', true, (n) => n * 0.6],
  ['daylight', true, (n) => 50 + n * 2],
])('%s has content: %s', (_, content, brightness) => {
  const pixels = Array.from({ length: 100 }, (_, n) => brightness(n))
  expect(hasContent(pixels.flatMap((grey) => [grey, grey, grey, 255]))).toBe(content)
})
