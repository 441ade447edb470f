import { type QueryClient, queryOptions, useQueryClient } from '@tanstack/react-query'
import { request } from '@/lib/http'
import { libraryKey } from '@/lib/library-key'
import { nodes } from '@/lib/nodes'
import type { Start } from '../core/seeks'

// Only the nodes of "teleplay demo --tour" have these routes, so they are not part of the API's description.

export interface Tour {
  /** The ids of the long film, and of one that is kept at home. */
  film: number
  kept_film: number
  /** `rtt` is a text like "60ms". `downlink` is in bytes a second; 0 = no limit. */
  line: { rtt: string; downlink: number }
  follower: { name: string; url: string; stopped: boolean }
  cut_off: boolean
  /** 0 while the channel is not attached. */
  channel_folder: number
}

/** A step that prepares undoes the earlier steps that are in its way. */
export type Step =
  | 'look'
  | `prepare-${'seek' | 'follower'}`
  | 'start-follower'
  | `${'cut' | 'connect'}-telegram`
  | `${'attach' | 'detach'}-channel`

async function ask<T>(path: string, signal?: AbortSignal, home = false): Promise<T> {
  const response = await request(`/api/tour/${path}`, { method: 'POST', signal }, { home })
  return (await response.json()) as T
}

export const tourQuery = queryOptions({
  queryKey: ['tour'],
  queryFn: ({ signal }) => ask<Tour>('steps/look', signal),
  staleTime: 0,
})

export const readStarts = (file: number, signal: AbortSignal) =>
  ask<Start[]>(`starts/${file}`, signal)

/** Returns a function that carries out a step. */
export function useStep(): (step: Step) => Promise<Tour> {
  const client = useQueryClient()
  return async (step) => {
    const tour = await ask<Tour>(`steps/${step}`)
    client.setQueryData(tourQuery.queryKey, tour)
    void client.invalidateQueries({ queryKey: libraryKey })
    return tour
  }
}

/**
 * Asks the page's own node, and then nothing else: a failed request would tell the player what it
 * is to find out itself. Only if the page is from the follower does the first try get no answer.
 */
export async function killFollower(client: QueryClient): Promise<void> {
  const path = 'steps/stop-follower'
  const tour = await ask<Tour>(path, undefined, true).catch(() =>
    nodes.look().then(() => ask<Tour>(path)),
  )
  client.setQueryData(tourQuery.queryKey, tour)
}
