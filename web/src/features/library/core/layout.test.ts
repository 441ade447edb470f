import { expect, test } from 'vitest'
import { choices } from '@/lib/preferences'
import { cardsIn, cardsToDraw, layoutOf, nextCard, rangeOf } from './layout'

// 0 1 2
// 3 4 5
// 6 7
test.each([
  ['ArrowRight', 0, 1],
  ['ArrowRight', 2, undefined],
  ['ArrowRight', 7, undefined],
  ['ArrowLeft', 3, undefined],
  ['ArrowUp', 1, undefined],
  ['ArrowUp', 7, 4],
  ['ArrowDown', 5, 7],
  ['ArrowDown', 6, undefined],
  ['PageUp', 4, 1],
  ['PageDown', 2, 7],
  ['Home', 4, 0],
  ['End', 4, 7],
  ['x', 4, undefined],
])('%s leads from card %i to %s', (key, from, to) => {
  expect(nextCard(key, from, { columns: 3, count: 8, pageRows: 2 })).toBe(to)
})

test.each([
  [288, 600],
  [512, 400],
  [992, 800],
  [1600, 1080],
  [3500, 2160],
])('in a list of %i × %i, the drawn cards fill the window and are at most 200', (width, height) => {
  for (const view of choices.view)
    for (const density of choices.density) {
      const layout = layoutOf(width, 16, { view, density })
      const scrolled = 12_345
      const [first, end] = rangeOf(layout, scrolled, height)
      const seen = cardsIn(layout, 10_000, {
        left: 0,
        right: width,
        top: scrolled,
        bottom: scrolled + height,
      })
      expect(seen.length).toBeGreaterThan(0)
      expect(seen.filter((index) => index < first || index >= end)).toEqual([])
      expect(end - first).toBeLessThan(200)
      expect((layout.columns - 1) * layout.stepX + layout.width).toBeCloseTo(width)
    }
})

test('a rectangle selects what it touches, and nothing in a gap', () => {
  const layout = { columns: 3, width: 90, height: 40, stepX: 100, stepY: 50 }
  expect(cardsIn(layout, 8, { left: 95, right: 210, top: -30, bottom: 60 })).toEqual([1, 2, 4, 5])
  expect(cardsIn(layout, 8, { left: 92, right: 98, top: 0, bottom: 500 })).toEqual([])
})

test('a window full of new cards is drawn from its middle, a few cards in each frame', () => {
  const loaded = 'abcdefghijklmnopqrstu'.split('')
  let drawn = cardsToDraw(loaded, new Set(['a', 'gone']))
  expect([...drawn].sort().join('')).toBe('aijklmn')
  for (const size of [13, 19, 21]) {
    drawn = cardsToDraw(loaded, drawn)
    expect(drawn.size).toBe(size)
  }
  expect(cardsToDraw(loaded, drawn)).toBe(drawn)
  expect(cardsToDraw(['b'], drawn)).toEqual(new Set(['b']))
})
