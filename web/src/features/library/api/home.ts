import { queryOptions } from '@tanstack/react-query'
import { call } from '@/lib/http'
import { libraryKey } from '@/lib/library-key'

/** Started films and next episodes. */
export const watchingQuery = queryOptions({
  queryKey: [...libraryKey, 'watching'],
  queryFn: async ({ signal }) => {
    const { continue_watching, next_up } = await call('GET /api/tv/browse', { signal })
    return { started: continue_watching, nextUp: next_up }
  },
})
