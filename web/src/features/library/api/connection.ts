import { queryOptions } from '@tanstack/react-query'
import { call } from '@/lib/http'

const ASK_AGAIN = 5_000

/** Whether the household's nodes reach Telegram. */
export const connectionQuery = queryOptions({
  queryKey: ['connection'],
  queryFn: ({ signal }) => call('GET /api/connection', { signal }),
  gcTime: ASK_AGAIN,
  refetchInterval: ASK_AGAIN,
})
