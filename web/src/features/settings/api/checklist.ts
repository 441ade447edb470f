import { queryOptions, useMutation, useQueryClient } from '@tanstack/react-query'
import { toastError } from '@/components/ui/toast'
import { isNotFound } from '@/lib/api-error'
import type { Schemas } from '@/lib/api.gen'
import { call } from '@/lib/http'

/** In ms. No event reports a new device or person. */
const POLL = 15_000

/** null if the leader is too old to have a list. */
export const checklistQuery = queryOptions({
  queryKey: ['checklist'],
  queryFn: ({ signal }) =>
    call('GET /api/admin/checklist', { signal }).catch((error: unknown) => {
      if (isNotFound(error)) return null
      throw error
    }),
  staleTime: ({ state }) => (state.data?.dismissed === false ? 0 : Infinity),
  refetchInterval: ({ state }) => state.data?.dismissed === false && POLL,
})

export function useChangeChecklist() {
  const client = useQueryClient()
  return useMutation({
    mutationFn: (body: Schemas['ChangeChecklist']) => call('PATCH /api/admin/checklist', { body }),
    onSuccess: (list) => client.setQueryData(checklistQuery.queryKey, list),
    onError: (error) => isNotFound(error) || toastError(error),
  })
}
