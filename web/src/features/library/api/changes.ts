import { type QueryClient, useMutationState } from '@tanstack/react-query'
import { ApiError, isNotFound } from '@/lib/api-error'
import { foldersQuery } from '@/lib/folders'
import { call } from '@/lib/http'
import type { Change, Changed } from '../core/change'
import { refreshLibrary } from '@/lib/library-key'

const mutationKey = ['library-change']

/** The server takes so many ids in one request. */
const BATCH = 1_000

/**
 * Makes a change, and returns what it has changed. Screens show the change until they have read
 * its result. If it fails, they show the earlier state at once.
 */
export function applyChange(client: QueryClient, change: Change): Promise<Changed> {
  const mutationFn = async () => {
    try {
      const changed = await send(await withoutGoneFolders(client, change))
      await refreshLibrary(client)
      return changed
    } catch (error) {
      // A part of the change may have been made.
      void refreshLibrary(client)
      throw error
    }
  }
  return client.getMutationCache().build(client, { mutationKey, mutationFn }).execute(change)
}

/** The changes that are on their way, oldest first. */
export function usePendingChanges(): Change[] {
  return useMutationState({
    filters: { mutationKey, status: 'pending' },
    select: (mutation) => mutation.state.variables as Change,
  })
}

/** Leaves out the folders that are gone: the server would report them as deleted, or move none of the others. It fails if nothing is left. */
async function withoutGoneFolders(client: QueryClient, change: Change): Promise<Change> {
  if (!/delete|move/.test(change.do) || change.folders.length === 0) return change
  const found = await client.query({ ...foldersQuery(change.folders), staleTime: 0, retry: false })
  const ids = new Set(found.map(({ id }) => id))
  const folders = change.folders.filter((id) => ids.has(id))
  if (folders.length + change.files.length === 0) throw new ApiError(404, 'not_found', '')
  return { ...change, folders }
}

/** Restores all that is still in the trash. `missing` has the first file or folder that is gone. It fails if only such ones are left. */
async function restore({ files, folders }: Change): Promise<Changed> {
  const [backFiles, backFolders] = [new Set<number>(), new Set<number>()]
  const bodies = [
    ...batches(folders).map((folder_ids) => ({ folder_ids })),
    ...batches(files).map((file_ids) => ({ file_ids })),
  ]
  for (const body of bodies) {
    const restored = await call('POST /api/trash/restore', { body })
    for (const id of restored.file_ids) backFiles.add(id)
    for (const id of restored.folder_ids) backFolders.add(id)
  }
  // The others are back already, or deleted for good.
  const others = [
    ...folders.filter((id) => !backFolders.has(id)).map((id) => ({ id, isFolder: true })),
    ...files.filter((id) => !backFiles.has(id)).map((id) => ({ id, isFolder: false })),
  ]
  for (const [found, { id, isFolder }] of others.entries())
    try {
      if (isFolder) await call('GET /api/folders/{id}', { path: { id }, query: { per_page: 1 } })
      else await call('GET /api/files/{id}', { path: { id } })
    } catch (error) {
      if (!isNotFound(error) || found + backFiles.size + backFolders.size === 0) throw error
      return { files, folders, renamed: [], missing: [id] }
    }
  return { files, folders, renamed: [], missing: [] }
}

async function send(change: Change): Promise<Changed> {
  if (change.do === 'restore') return restore(change)
  const changed: Changed = { files: [], folders: change.folders, renamed: [], missing: [] }
  // Folders go first: a name that is taken stops the change before any file has moved.
  for (const ids of batches(change.folders)) await changeFolders(change, ids)
  for (const ids of batches(change.files))
    changed.files.push(...(await changeFiles(change, ids, changed)))
  const { length } = changed.missing
  if (change.folders.length === 0 && length > 0 && length === change.files.length)
    throw new ApiError(404, 'not_found', '')
  if (change.do === 'move')
    for (const { id, ...body } of change.renamed ?? [])
      await call('PATCH /api/files/{id}', { path: { id }, body })
  return changed
}

/** Changes one batch of files. `changed` has what the earlier batches have changed. */
async function changeFiles(change: Change, ids: number[], changed: Changed): Promise<number[]> {
  const path = { id: ids[0] ?? 0 }
  switch (change.do) {
    case 'move': {
      const body = { ids, folder_id: change.to, with_subtitles: change.renamed === undefined }
      const moved = await call('POST /api/files/batch-move', { body })
      changed.renamed.push(...(moved.renamed ?? []))
      changed.missing.push(...moved.missing)
      return moved.ids
    }
    case 'delete': {
      const continues = changed.folders.length + changed.files.length > 0
      const body = { ids, with_subtitles: true, with_folders: change.withFolders, continues }
      const survivor_ids = change.survivors
      const deleted = await (survivor_ids
        ? call('POST /api/files/delete-copies', { body: { ids, survivor_ids } })
        : call('POST /api/files/batch-delete', { body }))
      changed.missing.push(...deleted.missing)
      return deleted.ids
    }
    case 'rename':
      await call('PATCH /api/files/{id}', {
        path,
        body: { file_name: change.name, with_subtitles: true, refuse_taken: true },
      })
      break
    case 'mark': {
      const { favorite, watched } = change
      await call('POST /api/files/batch-mark', { body: { ids, favorite, watched } })
      break
    }
    case 'set-position':
      await call('PUT /api/files/{id}/progress', { path, body: { position: change.position } })
      break
    case 'dismiss':
      await call('POST /api/files/{id}/dismiss', { path })
      break
    case 'separate':
      await call('POST /api/files/{id}/separate', { path })
      break
    case 'purge':
      await call('POST /api/files/batch-delete', {
        query: { from_trash: '1' },
        body: { ids },
      }).catch(unlessGone)
  }
  return ids
}

async function changeFolders(change: Change, ids: number[]): Promise<unknown> {
  const path = { id: ids[0] ?? 0 }
  switch (change.do) {
    case 'move':
      return call('POST /api/folders/batch-move', { body: { ids, folder_id: change.to } })
    case 'delete':
      return call('POST /api/folders/batch-delete', { body: { ids } })
    case 'rename':
      return call('PATCH /api/folders/{id}', { path, body: { name: change.name } })
    case 'purge':
      for (const id of ids)
        await call('DELETE /api/folders/{id}', { path: { id }, query: { from_trash: '1' } }).catch(
          unlessGone,
        )
      return undefined
    default:
      return undefined
  }
}

function unlessGone(error: unknown): void {
  if (!isNotFound(error)) throw error
}

export function batches(ids: number[]): number[][] {
  return Array.from({ length: Math.ceil(ids.length / BATCH) }, (_, i) =>
    ids.slice(i * BATCH, (i + 1) * BATCH),
  )
}
