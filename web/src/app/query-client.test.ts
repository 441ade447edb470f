import { expect, test } from 'vitest'
import { foldersKey } from '@/lib/folders'
import { makeQueryClient } from './query-client'

test('the library is kept for an evening, so that Back from a film finds its place', () => {
  const { gcTime } = makeQueryClient().getQueryDefaults(foldersKey)
  expect(gcTime).toBeGreaterThan(3 * 3_600_000)
})
