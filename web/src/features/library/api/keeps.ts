import { type QueryClient, useQuery, useQueryClient } from '@tanstack/react-query'
import { useEffect, useRef } from 'react'
import { isNotFound } from '@/lib/api-error'
import { call } from '@/lib/http'
import { isComplete, type Keep, keepsHereOf, keepsQuery } from '@/lib/keeps'
import { refreshLibrary } from '@/lib/library-key'

/** In ms: how often the progress is read while files arrive, and while they cannot. */
const WHILE_FETCHING = 2_000
const WHILE_WAITING = 15_000
/** In ms: the cards are read again so often while files arrive, for their badges. */
const CARDS_EVERY = 30_000

export async function removeKeep(client: QueryClient, id: number): Promise<void> {
  await call('DELETE /api/keeps/{id}', { path: { id } }).catch((error: unknown) => {
    if (!isNotFound(error)) throw error
  })
  await refreshLibrary(client)
}

/** 0 = the default. */
export async function setKeepLimit(client: QueryClient, bytes: number): Promise<void> {
  await call('PUT /api/keeps/limit', { body: { bytes } })
  await client.invalidateQueries(keepsQuery)
}

/** The keeps of one person for this house, as they were read last. */
export function useKeepsOf(person: number): Keep[] {
  const select = ({ keeps }: { keeps: Keep[] }) => keepsHereOf(person, keeps)
  return useQuery({ ...keepsQuery, enabled: false, select }).data ?? []
}

/**
 * Reads the keeps, and again while one is incomplete. No event says that a file has arrived, so
 * this also reads the cards again: when a keep has become complete, and now and then before.
 */
export function useKeepProgress(): void {
  const client = useQueryClient()
  const { data } = useQuery({
    ...keepsQuery,
    refetchInterval: ({ state }) => {
      const open = state.data?.keeps.filter((keep) => !isComplete(keep)) ?? []
      if (open.length === 0) return false
      return state.error || open.every((keep) => keep.problem) ? WHILE_WAITING : WHILE_FETCHING
    },
  })
  const last = useRef({ open: [] as number[], cardsAt: 0 })
  useEffect(() => {
    const { open, cardsAt } = last.current
    const keeps = data?.keeps ?? []
    const finished = keeps.some((keep) => isComplete(keep) && open.includes(keep.id))
    const due = finished || (open.length > 0 && performance.now() - cardsAt > CARDS_EVERY)
    last.current = {
      open: keeps.filter((keep) => !isComplete(keep)).map((keep) => keep.id),
      cardsAt: due || open.length === 0 ? performance.now() : cardsAt,
    }
    if (due) void refreshLibrary(client)
  }, [client, data])
}
