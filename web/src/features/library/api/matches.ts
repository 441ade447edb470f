import { queryOptions } from '@tanstack/react-query'
import { call } from '@/lib/http'
import { useSave } from './use-save'

/** The entries of the providers for a query; '' = for the work's name, if its owner allows that. */
export const candidatesQuery = (id: number, query: string) =>
  queryOptions({
    queryKey: ['candidates', id, query],
    queryFn: ({ signal }) =>
      call('POST /api/works/{id}/candidates', {
        path: { id },
        body: { query },
        signal,
      }),
    retry: false,
    refetchInterval: false,
    staleTime: Infinity,
    gcTime: 0,
  })

/** An event follows when the work has its new details. */
export function useSetMatch(id: number) {
  return useSave((match: string) =>
    call('PUT /api/works/{id}/match', { path: { id }, body: { match } }),
  )
}
