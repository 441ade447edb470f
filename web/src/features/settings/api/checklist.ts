import { queryOptions, useMutation, useQueryClient } from '@tanstack/react-query'
import { toastError } from '@/components/ui/toast'
import type { Schemas } from '@/lib/api.gen'
import { call } from '@/lib/http'

/** In ms. No event reports a new device or person, and the server counts all files for the photos. */
const POLL = 30_000
const POLL_BUSY = 3_000

export const checklistQuery = queryOptions({
  queryKey: ['checklist'],
  queryFn: ({ signal }) => call('GET /api/admin/checklist', { signal }),
  staleTime: ({ state }) => (state.data?.dismissed === false ? 0 : Infinity),
  refetchInterval: ({ state }) => {
    const open = state.data?.steps.filter(({ done }) => !done) ?? []
    return open.length > 0 && (open.some(({ busy }) => busy) ? POLL_BUSY : POLL)
  },
})

export function useChangeChecklist() {
  const client = useQueryClient()
  return useMutation({
    mutationFn: (body: Schemas['ChangeChecklist']) => call('PATCH /api/admin/checklist', { body }),
    onSuccess: (list) => client.setQueryData(checklistQuery.queryKey, list),
    onError: toastError,
  })
}
