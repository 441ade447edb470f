import { queryOptions, useMutation, useQueryClient } from '@tanstack/react-query'
import { useLateFailure } from '@/components/ui/use-late-failure'
import type { Schemas } from '@/lib/api.gen'
import { call } from '@/lib/http'
import { peopleQuery } from './admin'

/** The people who wait for an answer. It is read every five seconds, because no event reports them. */
export const joinRequestsQuery = queryOptions({
  queryKey: ['settings', 'join-requests'],
  queryFn: async ({ client, queryKey, signal }) => {
    const waiting = await call('GET /api/admin/join-requests', { signal })
    const before = client.getQueryData<Schemas['JoinRequest'][]>(queryKey) ?? []
    // Somebody who no longer waits may have been allowed in the bot or on another device.
    if (before.some(({ id }) => !waiting.some((one) => one.id === id)))
      void client.invalidateQueries(peopleQuery)
    return waiting
  },
  refetchInterval: 5_000,
  gcTime: 0,
})

/** The right that a folder's own shares give to everybody, and so to a person who joins. */
export const everybodyQuery = (id: number) =>
  queryOptions({
    queryKey: ['settings', 'everybody', id],
    queryFn: async ({ signal }) => {
      const shares = await call('GET /api/folders/{id}/shares', { path: { id }, signal })
      const share = shares.find(({ user_id }) => user_id === null)
      return share === undefined ? 'none' : share.can_add ? 'add' : 'view'
    },
    gcTime: 0,
  })

export function useAnswerJoinRequest(id: number, onAnswered: () => void) {
  const client = useQueryClient()
  return useMutation({
    mutationFn: (body: Schemas['AnswerJoinRequest']) =>
      call('PUT /api/admin/join-requests/{id}', { path: { id }, body }),
    onSuccess: () => {
      onAnswered()
      return client.invalidateQueries({ queryKey: ['settings'] })
    },
    onError: useLateFailure(),
  })
}
