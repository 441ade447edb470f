import { queryOptions, useQuery } from '@tanstack/react-query'
import type { Schemas } from './api.gen'
import { call } from './http'
import { useWatchOnly } from './viewer'

/** A Telegram channel whose files the library shows as a folder. */
export type Channel = Schemas['Channel']

/** In ms. No event reports the progress of a scan, or a channel to which the bot was added. */
export const POLL_CHANNELS = 2_000

export const isScanning = (channel: Channel) => channel.state === 'scanning'

/**
 * The person's attached channels, and those that they can attach. The answer may wait for Telegram,
 * so it is not read with each change of the library.
 */
export const channelsQuery = queryOptions({
  queryKey: ['channels'],
  queryFn: ({ signal }) => call('GET /api/channels', { signal }),
  refetchInterval: ({ state }) => (state.data?.channels.some(isScanning) ? POLL_CHANNELS : false),
})

/** Returns the person's attached channels. A login that can only watch gets none. */
export function useChannels(): Channel[] {
  return useQuery({ ...channelsQuery, enabled: !useWatchOnly() }).data?.channels ?? []
}
