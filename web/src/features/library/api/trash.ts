import { type QueryClient, queryOptions } from '@tanstack/react-query'
import { call } from '@/lib/http'
import { libraryKey, refreshLibrary } from '@/lib/library-key'

/** For how many days deleted files can be restored; 0 = they are deleted for good. */
export const trashDaysQuery = queryOptions({
  queryKey: ['trash-days'],
  queryFn: async ({ signal }) =>
    (await call('GET /api/trash', { query: { per_page: 1 }, signal })).days,
  staleTime: 5 * 60_000,
})

export const trashQuery = (page: number) =>
  queryOptions({
    queryKey: [...libraryKey, 'trash', page],
    queryFn: ({ signal }) => call('GET /api/trash', { query: { page, per_page: 100 }, signal }),
  })

export async function emptyTrash(client: QueryClient): Promise<void> {
  await call('DELETE /api/trash', {})
  await refreshLibrary(client)
}
