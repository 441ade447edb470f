import { expect, test } from 'vitest'
import { aFile } from '@/testing/fixtures'
import { atHomeEntries } from './home-rows'
import type { Series } from './item'

test('kept works lead the row, also a series whose episodes did not fit into the list', () => {
  const series = (key: string, kept: boolean, file_ids: number[]) =>
    ({ key, name: key, kept, file_ids }) as Series
  const files = [aFile(1, { kept: true }), aFile(2, { kept: true }), aFile(3), aFile(3)]
  const all = [series('seen', false, [7]), series('long', false, [1, 2]), series('old', true, [8])]
  expect(atHomeEntries(files, all).map(({ key }) => key)).toEqual([
    'series:long',
    'series:old',
    'file:3',
    'series:seen',
  ])
})
