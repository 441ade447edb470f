import { queryOptions } from '@tanstack/react-query'
import { isNotFound } from '@/lib/api-error'
import { call } from '@/lib/http'

const ASK_AGAIN = 5_000

/** Whether the household's nodes reach Telegram. A leader of an older version does not say. */
export const connectionQuery = queryOptions({
  queryKey: ['connection'],
  queryFn: ({ signal }) => call('GET /api/connection', { signal }),
  gcTime: ASK_AGAIN,
  refetchInterval: ({ state }) => !isNotFound(state.error) && ASK_AGAIN,
})
