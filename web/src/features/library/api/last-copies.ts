import { queryOptions } from '@tanstack/react-query'
import { call } from '@/lib/http'
import type { Ids } from '../core/target'

/** What is about to be deleted. In the trash, no ids stand for all of it. */
export interface Deletion {
  ids?: Ids
  inTrash?: boolean
}

/** Counts the last copies in a deletion. */
export const lastCopiesInQuery = (deletion: Deletion) =>
  queryOptions({
    queryKey: ['last-copies-in', deletion],
    queryFn: ({ signal }) => count(deletion, signal),
    gcTime: 0,
  })

async function count({ ids, inTrash }: Deletion, signal: AbortSignal): Promise<number> {
  const read = (query: { ids?: boolean; folder_id?: number }) =>
    call('GET /api/last-copies', { query, signal })
  const place = inTrash ? 'in_trash' : 'files'
  const all = await read(ids?.files.length ? { ids: true } : {})
  if (!ids) return all[place]
  const lastCopies = new Set(all.file_ids)
  let found = ids.files.filter((id) => lastCopies.has(id)).length
  for (const folder_id of ids.folders)
    if (found < all[place]) found += (await read({ folder_id }))[place]
  return found
}
