import { queryOptions, useMutation, useQueryClient } from '@tanstack/react-query'
import type { Schemas } from '@/lib/api.gen'
import { call } from '@/lib/http'
import { refreshLibrary } from '@/lib/library-key'

export type Share = Schemas['FolderShare']

/** The present and possible members of a folder. Each dialog reads it again. */
export const sharesQuery = (id: number) =>
  queryOptions({
    queryKey: ['shares', id],
    queryFn: async ({ signal }) => {
      const [people, shares] = await Promise.all([
        call('GET /api/people', { signal }),
        call('GET /api/folders/{id}/shares', { path: { id }, signal }),
      ])
      return { people, shares }
    },
    gcTime: 0,
  })

export function useSetShares(id: number) {
  const client = useQueryClient()
  return useMutation({
    mutationFn: async (shares: Share[]) => {
      await call('PUT /api/folders/{id}/shares', { path: { id }, body: { shares } })
      await refreshLibrary(client)
    },
  })
}
