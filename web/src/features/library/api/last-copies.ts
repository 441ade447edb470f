import { queryOptions } from '@tanstack/react-query'
import { isNotFound } from '@/lib/api-error'
import { call } from '@/lib/http'
import type { Ids } from '../core/target'

/** What is about to be deleted. In the trash, no ids stand for all of it. */
export interface Deletion {
  ids?: Ids
  inTrash?: boolean
}

/** Counts the last copies in a deletion. The count is null if the leader is too old to tell. */
export const lastCopiesInQuery = (deletion: Deletion) =>
  queryOptions({
    queryKey: ['last-copies-in', deletion],
    queryFn: ({ signal }) => count(deletion, signal),
    gcTime: 0,
  })

async function count({ ids, inTrash }: Deletion, signal: AbortSignal): Promise<number | null> {
  const read = (query: { ids?: boolean; folder_id?: number }) =>
    call('GET /api/last-copies', { query, signal }).catch((error: unknown) => {
      if (isNotFound(error)) return null
      throw error
    })
  const place = inTrash ? 'in_trash' : 'files'
  const all = await read(ids?.files.length ? { ids: true } : {})
  if (!all) return null
  if (!ids) return all[place]
  const lastCopies = new Set(all.file_ids)
  let found = ids.files.filter((id) => lastCopies.has(id)).length
  for (const folder_id of ids.folders)
    if (found < all[place]) found += (await read({ folder_id }))?.[place] ?? 0
  return found
}
