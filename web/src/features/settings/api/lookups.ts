import { queryOptions, useMutation, useQueryClient } from '@tanstack/react-query'
import type { Schemas } from '@/lib/api.gen'
import { call } from '@/lib/http'
import { lookupsQuery } from '@/lib/lookups'

export const lookupSettingsQuery = queryOptions({
  queryKey: [...lookupsQuery.queryKey, 'settings'],
  queryFn: ({ signal }) => call('GET /api/admin/lookups', { signal }),
  gcTime: 0,
})

export function useSetLookupSettings() {
  const client = useQueryClient()
  return useMutation({
    mutationFn: async (body: Schemas['SetLookupSettings']) => {
      await call('PUT /api/admin/lookups', { body })
      await client.invalidateQueries({ queryKey: lookupsQuery.queryKey })
    },
    gcTime: 0,
  })
}

export function useSetLookups() {
  const client = useQueryClient()
  return useMutation({
    mutationFn: (body: Schemas['SetLookups']) => call('PUT /api/lookups', { body }),
    onSuccess: (stored) => client.setQueryData(lookupsQuery.queryKey, stored),
  })
}
