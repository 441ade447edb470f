import { queryOptions, useMutation, useQueryClient } from '@tanstack/react-query'
import { useLateFailure } from '@/components/ui/use-late-failure'
import { isNotFound } from '@/lib/api-error'
import { call } from '@/lib/http'
import { libraryKey } from '@/lib/library-key'
import { profilesQuery } from '@/lib/profiles'

/** Changes a profile or the PIN. The login may use that profile, so it is read again too. */
export function useProfileChange() {
  const client = useQueryClient()
  const onLateFailure = useLateFailure()
  return useMutation({
    mutationFn: (change: () => Promise<unknown>) => change(),
    gcTime: 0,
    onSuccess: () =>
      Promise.all([
        client.invalidateQueries(profilesQuery),
        client.invalidateQueries({ queryKey: ['me'] }),
      ]),
    onError: (error) => {
      onLateFailure(error)
      return isNotFound(error) && client.invalidateQueries(profilesQuery)
    },
  })
}

/** The numbers of the films and series without an age in and below some folders. */
export const unratedQuery = (folders: number[]) =>
  queryOptions({
    queryKey: [...libraryKey, 'unrated', folders],
    queryFn: ({ signal }) =>
      call('GET /api/works/unrated', { query: { folder_ids: folders.join(',') }, signal }),
    enabled: folders.length > 0,
    meta: { stored: false },
  })
