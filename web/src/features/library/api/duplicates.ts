import { queryOptions } from '@tanstack/react-query'
import { call } from '@/lib/http'
import { libraryKey } from '@/lib/library-key'

/** The first groups of duplicates. More appear when these have been dealt with. */
export const duplicatesQuery = queryOptions({
  queryKey: [...libraryKey, 'duplicates'],
  queryFn: ({ signal }) => call('GET /api/files/duplicates', { query: { per_page: 50 }, signal }),
})
