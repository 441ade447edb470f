import { expect, test } from 'vitest'
import { aFile, aWork } from '@/testing/fixtures'
import { keepableOf } from './keeps'

test('a poster keeps its film, and the card of a file keeps that file', () => {
  const file = aFile(3)
  const work = aWork(1, { play: file })
  expect(keepableOf({ type: 'work', work })).toEqual({ file_id: 3, one_version: true })
  expect(keepableOf({ type: 'file', file })).toEqual({ file_id: 3 })
})
