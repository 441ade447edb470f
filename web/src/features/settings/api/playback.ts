import { queryOptions, useMutation, useQueryClient } from '@tanstack/react-query'
import { toastError } from '@/components/ui/toast'
import type { Schemas } from '@/lib/api.gen'
import { call } from '@/lib/http'
import { profilesQuery } from '@/lib/profiles'

type Change = Schemas['ChangePlaybackSettings']

export const playbackQuery = queryOptions({
  queryKey: ['settings', 'playback'],
  queryFn: ({ signal }) => call('GET /api/playback-settings', { signal }),
  gcTime: 0,
})

/** Returns a function that shows a change at once and stores it. Changes are sent in their order. */
export function useChangePlayback(): (change: Change) => void {
  const client = useQueryClient()
  const { queryKey } = playbackQuery
  const { mutate } = useMutation({
    scope: { id: 'playback' },
    mutationFn: (body: Change) => call('PATCH /api/playback-settings', { body }),
    onSuccess: () => void client.invalidateQueries(profilesQuery),
    onError: (error) => {
      toastError(error)
      void client.invalidateQueries({ queryKey })
    },
  })
  return (change) => {
    void client.cancelQueries({ queryKey })
    client.setQueryData(queryKey, (before) => before && { ...before, ...change })
    mutate(change)
  }
}
