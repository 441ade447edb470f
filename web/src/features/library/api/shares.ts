import { queryOptions, useMutation, useQueryClient } from '@tanstack/react-query'
import { useLateFailure } from '@/components/ui/use-late-failure'
import type { Schemas } from '@/lib/api.gen'
import { foldersQuery } from '@/lib/folders'
import { call } from '@/lib/http'
import { refreshLibrary } from '@/lib/library-key'
import type { Right } from '@/lib/right-choice'

export type Share = Schemas['FolderShare']

/** The rights that were chosen in a dialog, by the id of the person; null = everybody. */
export type ChosenRights = Map<number | null, Right>

export function withRights(shares: Share[], chosen: ChosenRights): Share[] {
  const given = [...chosen].filter(([, right]) => right !== 'none')
  return [
    ...shares.filter(({ user_id }) => !chosen.has(user_id)),
    ...given.map(([user_id, right]) => ({ user_id, can_add: right === 'add' })),
  ]
}

const readShares = (id: number, signal?: AbortSignal) =>
  call('GET /api/folders/{id}/shares', { path: { id }, signal })

/** The present and possible members of a folder, and those of the folders above it. Each dialog reads it again. */
export const sharesQuery = (id: number) =>
  queryOptions({
    queryKey: ['shares', id],
    queryFn: async ({ client, signal }) => {
      const [people, shares, path] = await Promise.all([
        call('GET /api/people', { signal }),
        readShares(id, signal),
        client.query({ ...foldersQuery([id]), staleTime: 0 }),
      ])
      const above = path
        .filter((folder) => folder.shared && folder.id !== id)
        .map(async ({ id, name }) =>
          (await readShares(id, signal)).map((one) => ({ ...one, from: name })),
        )
      return { people, shares, inherited: (await Promise.all(above)).flat() }
    },
    gcTime: 0,
  })

export function useSetShares(id: number) {
  const client = useQueryClient()
  return useMutation({
    mutationFn: async (chosen: ChosenRights) => {
      // Another device may have changed the other shares while the dialog was open.
      const shares = withRights(await readShares(id), chosen)
      await call('PUT /api/folders/{id}/shares', { path: { id }, body: { shares } })
      await refreshLibrary(client)
    },
    onError: useLateFailure(),
  })
}
