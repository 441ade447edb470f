import { queryOptions, useMutation, useQueryClient } from '@tanstack/react-query'
import { call } from '@/lib/http'

export const nfoMarksQuery = queryOptions({
  queryKey: ['settings', 'nfo-marks'],
  queryFn: ({ signal }) => call('GET /api/progress/from-nfo', { signal }),
  gcTime: 0,
})

export function useTakeOverNfoMarks() {
  const client = useQueryClient()
  return useMutation({
    mutationFn: () => call('POST /api/progress/from-nfo', {}),
    // Any list may show the marks, and a failed request may have stored some of them.
    onSettled: () => void client.invalidateQueries(),
  })
}
