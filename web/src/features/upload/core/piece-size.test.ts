import { expect, test } from 'vitest'
import { PieceSize } from './piece-size'

const MB = 1 << 20

/** Sends pieces at a rate in MB/s, and returns their sizes in MB. */
function sizes(size: PieceSize, rate: number): number[] {
  return Array.from({ length: 4 }, () => {
    const { bytes } = size
    size.measured(bytes, (1_000 * bytes) / (rate * MB))
    return bytes / MB
  })
}

test('pieces grow on a fast line and shrink on a slow one, in whole parts', () => {
  const size = new PieceSize()
  expect(sizes(size, 25)).toEqual([0.5, 2, 8, 8])
  expect(sizes(size, 0.9)).toEqual([8, 2.5, 2.5, 2.5])
  expect(sizes(size, 0.02)).toEqual([2.5, 0.5, 0.5, 0.5])
})

test('after a refusal pieces have 1 MiB, then one part, and then there is no smaller one', () => {
  const size = new PieceSize()
  expect(size.refused(8 * MB)).toBe(true)
  expect(sizes(size, 25)).toEqual([0.5, 1, 1, 1])
  expect(size.refused(MB)).toBe(true)
  expect(sizes(size, 25)).toEqual([0.5, 0.5, 0.5, 0.5])
  expect(size.refused(MB / 2)).toBe(false)
})

test('a size that got no answer is not tried again, unless it is 1 MiB or less', () => {
  const size = new PieceSize()
  size.lost(MB)
  expect(sizes(size, 25)).toEqual([0.5, 2, 8, 8])
  size.lost(2 * MB)
  expect(sizes(size, 25)).toEqual([0.5, 1, 1, 1])
})
