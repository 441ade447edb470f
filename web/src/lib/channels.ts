import { queryOptions, useQuery } from '@tanstack/react-query'
import type { Schemas } from './api.gen'
import { call } from './http'
import { libraryKey } from './library-key'
import { useWatchOnly } from './viewer'

/** A Telegram channel whose files the library shows as a folder. */
export type Channel = Schemas['Channel']

/** In ms. No event reports the progress of a scan, or a channel to which the bot was added. */
export const POLL_CHANNELS = 2_000

export const isScanning = (channel: Channel) => channel.state === 'scanning'

/** The person's attached channels, and those that they can attach. */
export const channelsQuery = queryOptions({
  queryKey: [...libraryKey, 'channels'],
  queryFn: ({ signal }) => call('GET /api/channels', { signal }),
  refetchInterval: ({ state }) => (state.data?.channels.some(isScanning) ? POLL_CHANNELS : false),
  meta: { stored: false },
})

/** Returns the person's attached channels. A login that can only watch gets none. */
export function useChannels(): Channel[] {
  return useQuery({ ...channelsQuery, enabled: !useWatchOnly() }).data?.channels ?? []
}
