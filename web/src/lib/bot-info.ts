import { queryOptions, useQuery } from '@tanstack/react-query'
import { call } from './http'

/** The bot that takes files and confirms logins. */
export const botInfoQuery = queryOptions({
  queryKey: ['bot-info'],
  queryFn: ({ signal }) => call('GET /api/auth/bot-info', { signal }),
  staleTime: Infinity,
})

/** Returns "@teleplay_bot", or undefined until its name is known. */
export function useBotName(): string | undefined {
  const bot = useQuery(botInfoQuery).data
  return bot ? `@${bot.username}` : undefined
}
