import { QueryClient } from '@tanstack/react-query'
import { expect, test } from 'vitest'
import { aFile, aFolder } from '@/testing/fixtures'
import { answer, failing, server } from '@/testing/server'
import { fileEntry, folderEntry } from '../core/item'
import { describe } from '../core/target'
import { applyChange } from './changes'

test('the undo of a move gives poster.jpg its name again', async () => {
  const sent: unknown[] = []
  const renamed = [{ id: 2, file_name: 'poster.jpg', folder_id: 5 }]
  server.use(
    answer('POST /api/files/batch-move', ({ body }) => {
      sent.push(body)
      return { message: '', moved: 1, missing: [], ids: [1, 2], renamed }
    }),
    answer('PATCH /api/files/{id}', ({ path, body }) => {
      sent.push(path.id, body)
      return aFile(2)
    }),
  )
  const client = new QueryClient()
  const moved = await applyChange(client, { do: 'move', to: 6, files: [1], folders: [] })
  await applyChange(client, { do: 'move', to: 5, ...moved })
  expect(sent).toEqual([
    { ids: [1], folder_id: 6, with_subtitles: true },
    { ids: [1, 2], folder_id: 5, with_subtitles: false },
    '2',
    { file_name: 'poster.jpg', folder_id: 5 },
  ])
})

test.each([
  [[], [false, true]],
  [[5], [true, true]],
])('1,001 files and the folders %j are one deletion', async (folders, want) => {
  const sent: unknown[] = []
  server.use(
    answer('GET /api/folders', [aFolder(5, 'Films')]),
    answer('POST /api/folders/batch-delete', { message: '' }),
    answer('POST /api/files/batch-delete', ({ body }) => {
      sent.push((body as { continues: boolean }).continues)
      return { message: '', deleted: 1, missing: [], ids: [1] }
    }),
  )
  const files = Array.from({ length: 1_001 }, (_, i) => i + 1)
  await applyChange(new QueryClient(), { do: 'delete', files, folders })
  expect(sent).toEqual(want)
})

test.each([
  { do: 'move' as const, to: 6, files: [1], folders: [] },
  { do: 'delete' as const, files: [1], folders: [] },
  { do: 'delete' as const, survivors: [2], files: [1], folders: [] },
  { do: 'delete' as const, files: [], folders: [5] },
  { do: 'restore' as const, files: [1], folders: [] },
  { do: 'restore' as const, files: [], folders: [5] },
])('%j fails if another device has deleted all of it', async (change) => {
  server.use(
    answer('POST /api/files/batch-move', { message: '', moved: 0, missing: [1], ids: [] }),
    answer('POST /api/files/batch-delete', { message: '', deleted: 0, missing: [1], ids: [] }),
    answer('POST /api/files/delete-copies', { message: '', deleted: 0, missing: [1], ids: [] }),
    answer('POST /api/trash/restore', { message: '', file_ids: [], folder_ids: [] }),
    failing('GET /api/files/{id}', 404, 'not_found'),
    failing('GET /api/folders/{id}', 404, 'not_found'),
  )
  await expect(applyChange(new QueryClient(), change)).rejects.toMatchObject({ code: 'not_found' })
})

test('files that were deleted meanwhile do not count as moved', async () => {
  server.use(
    answer('POST /api/files/batch-move', { message: '', moved: 2, missing: [1, 4], ids: [2, 3] }),
  )
  const { missing } = await applyChange(new QueryClient(), {
    do: 'move',
    to: 6,
    files: [1, 2, 3, 4],
    folders: [],
  })
  const items = [1, 2].map((id) => fileEntry(aFile(id)).item)
  expect(describe({ items, unloaded: [3, 4] }, missing)).toBe(2)
})

test('folders that were deleted meanwhile do not count as deleted', async () => {
  server.use(
    answer('GET /api/folders', [aFolder(5, 'Films')]),
    answer('POST /api/folders/batch-delete', { message: '' }),
  )
  const { folders } = await applyChange(new QueryClient(), {
    do: 'delete',
    files: [],
    folders: [5, 6],
  })
  const items = [5, 6].map((id) => folderEntry(aFolder(id, 'Films')).item)
  expect([folders, describe({ items, unloaded: [] }, [], folders)]).toEqual([[5], 1])
})

test('a folder that was deleted for good does not keep the files of an Undo in the trash', async () => {
  server.use(
    answer('POST /api/trash/restore', ({ body }) => ({
      message: '',
      file_ids: (body as { file_ids?: number[] }).file_ids ?? [],
      folder_ids: [],
    })),
    failing('GET /api/folders/{id}', 404, 'not_found'),
  )
  const changed = await applyChange(new QueryClient(), { do: 'restore', files: [1], folders: [5] })
  expect(changed.missing).toEqual([5])
})

test('a folder that was deleted meanwhile does not stop the move of the others', async () => {
  const sent: unknown[] = []
  server.use(
    answer('GET /api/folders', [aFolder(5, 'Films')]),
    answer('POST /api/folders/batch-move', ({ body }) => {
      sent.push(body)
      return { message: '' }
    }),
  )
  await applyChange(new QueryClient(), { do: 'move', to: 7, files: [], folders: [5, 6] })
  expect(sent).toEqual([{ ids: [5], folder_id: 7 }])
})
