import { queryOptions, useMutation } from '@tanstack/react-query'
import type { Schemas } from '@/lib/api.gen'
import { call } from '@/lib/http'

/** The settings of all nodes. While a node restarts, the query fails and keeps its last answer. */
export const serverSettingsQuery = queryOptions({
  queryKey: ['settings', 'server-settings'],
  queryFn: ({ signal }) => call('GET /api/admin/settings', { signal }),
  refetchInterval: 2_000,
  retry: false,
  gcTime: 0,
})

export function useChangeSetting() {
  return useMutation({
    mutationFn: (body: Schemas['ChangeSetting']) => call('POST /api/admin/settings', { body }),
    // The request may have a token.
    gcTime: 0,
  })
}
