import { expect, test } from 'vitest'
import { skippable } from './chapters'

test.each([
  ['Intro', 'intro'],
  ['OP 2', 'intro'],
  ['End Credits', 'credits'],
  ['Opening the door', undefined],
  ['Chapter 1', undefined],
])('the chapter "%s" is skipped as %s', (title, kind) => {
  const chapters = [
    { start: 10, title },
    { start: 40, title: 'Story' },
  ]
  expect(skippable(chapters, 9.9, 100)).toEqual(kind && { kind, end: 40 })
  expect(skippable(chapters, 5, 100)).toBeUndefined()
})
