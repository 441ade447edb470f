import { expect, test } from 'vitest'
import { shiftFromBottom, shiftFromTop } from './subtitle-places'

const box = (top: number, bottom: number, left = 0, right = 500) => ({ top, bottom, left, right })
const picture = box(0, 1000)

test.each([
  ['free lines stay', [box(900, 950)], [], 0],
  ['a line at the edge gets a margin', [box(950, 1000)], [], 30],
  ['controls below the picture move nothing', [box(900, 950)], [box(1200, 1300)], 0],
  ['a button beside a line moves nothing', [box(900, 950)], [box(900, 950, 600, 700)], 0],
  ['lines pass the controls and a note', [box(900, 950)], [box(800, 850), box(860, 990)], 158],
  ['two lines pass a message together', [box(900, 950), box(850, 900)], [box(860, 880)], 98],
  ['lines never leave the picture', [box(900, 950)], [box(0, 1000)], 870],
])('%s', (_, lines, covers, shift) => {
  expect(shiftFromBottom(lines, picture, covers)).toBe(shift)
})

test('a line at the top moves below the title', () => {
  expect(shiftFromTop([box(40, 80)], picture, [box(20, 70)])).toBe(38)
})
