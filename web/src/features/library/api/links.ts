import { queryOptions, useMutation, useQueryClient } from '@tanstack/react-query'
import { useLateFailure } from '@/components/ui/use-late-failure'
import { isNotFound } from '@/lib/api-error'
import { call } from '@/lib/http'

/** The person's public links. The browser keeps them only while they are shown. */
export const linksQuery = queryOptions({
  queryKey: ['links'],
  queryFn: ({ signal }) => call('GET /api/links', { signal }),
  gcTime: 0,
})

/** Makes a change to public links, and then reads their list again. */
export function useLinkChange() {
  const client = useQueryClient()
  const onLateFailure = useLateFailure()
  return useMutation({
    mutationFn: async (change: () => Promise<unknown>) => {
      await change()
      await client.invalidateQueries(linksQuery)
    },
    onError: (error) => {
      onLateFailure(error)
      return isNotFound(error) && client.invalidateQueries(linksQuery)
    },
  })
}
