import { act, renderHook, waitFor } from '@testing-library/react'
import { expect, test } from 'vitest'
import { aFolder } from '@/testing/fixtures'
import { folderEntry } from '../../core/item'
import { useSelection } from './use-selection'

test('a range has the folders that were just read, not those of an outdated page', async () => {
  const added = folderEntry(aFolder(1, 'Added'))
  const shifted = folderEntry(aFolder(2, 'Shifted'))
  const outdated = [shifted, undefined]
  const read = () => Promise.resolve([added, shifted])
  const { result } = renderHook(() => useSelection(outdated, read, undefined))
  act(() => result.current.extend(1, 0))
  await waitFor(() => expect([...result.current.selected.keys()]).toEqual([added.key, shifted.key]))
})
