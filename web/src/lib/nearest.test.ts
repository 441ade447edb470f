import { expect, test } from 'vitest'
import { type Direction, nearest } from './nearest'

const box = (left: number, top: number, width = 100, height = 50) => ({
  left,
  top,
  right: left + width,
  bottom: top + height,
})

// A button at the far right, then two rows of cards whose tops differ by rounding.
const screen = {
  button: box(500, 0, 60, 30),
  a: box(0, 100.109),
  b: box(110, 100.125),
  c: box(220, 100.109),
  d: box(0, 160),
  e: box(110, 160),
}
type Name = keyof typeof screen

test.each<[Name, Direction, Name | undefined]>([
  ['a', 'right', 'b'],
  ['b', 'left', 'a'],
  ['a', 'left', undefined],
  ['a', 'down', 'd'],
  ['b', 'down', 'e'],
  ['c', 'down', 'e'],
  ['e', 'right', undefined],
  ['e', 'up', 'b'],
  ['a', 'up', 'button'],
  ['button', 'down', 'c'],
  ['d', 'down', undefined],
])('from %s, %s leads to %s', (from, direction, to) => {
  expect(nearest(screen[from], direction, Object.values(screen))).toBe(to && screen[to])
})
