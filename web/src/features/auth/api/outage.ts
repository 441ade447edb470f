import { queryOptions } from '@tanstack/react-query'
import { ApiError } from '@/lib/api-error'
import { call } from '@/lib/http'

const ASK_AGAIN = 10_000

/** Whether the server is without Telegram. One that has started during an outage does not know its bot. */
export const outageQuery = queryOptions({
  queryKey: ['outage'],
  queryFn: ({ signal }) =>
    call('GET /api/auth/bot-info', { signal }).then(
      ({ telegram }) => !telegram,
      (error: unknown) => error instanceof ApiError && error.code === 'upstream_busy',
    ),
  gcTime: 0,
  refetchInterval: ASK_AGAIN,
  meta: { stored: false },
})
