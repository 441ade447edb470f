import { queryOptions } from '@tanstack/react-query'
import type { Schemas } from './api.gen'
import { call } from './http'
import { libraryKey, refreshLibrary } from './library-key'
import { isGone, isLastCopy, type MediaFile } from './media-file'
import { lastCopyTexts, lostChannelTexts } from './texts/storage'

export type Losses = Schemas['StorageChannel']

/** In ms. No event reports a lost channel. */
const ASK_AGAIN = 30_000

const countOf = ({ channel_lost, lost_channels = [] }: Losses) =>
  Number(channel_lost) + lost_channels.length

/** Which channels are lost. A change also renews the cards. */
export const lossesQuery = queryOptions({
  queryKey: ['storage-channel'],
  queryFn: async ({ signal, client, queryKey }) => {
    const losses = await call('GET /api/storage-channel', { signal })
    const before = client.getQueryData<Losses>(queryKey)
    if (before && countOf(before) !== countOf(losses)) void refreshLibrary(client)
    return losses
  },
  gcTime: 0,
  refetchInterval: ASK_AGAIN,
})

/** Counts the person's own last copies. */
export const lastCopiesQuery = queryOptions({
  queryKey: [...libraryKey, 'last-copies'],
  queryFn: ({ signal }) => call('GET /api/last-copies', { signal }),
  gcTime: 0,
  refetchInterval: ASK_AGAIN,
  meta: { stored: false },
})

/** Starts to post these last copies to the storage channel. */
export async function sendFilesAgain(files: MediaFile[]): Promise<void> {
  for (const { id } of files) await call('POST /api/files/{id}/send-again', { path: { id } })
}

export const sendLastCopies = () => call('POST /api/last-copies/send', {})

/** Returns the words that mark a file which Telegram no longer has. */
export function lossMarkOf(file: MediaFile | null | undefined): string | undefined {
  if (!file || !isGone(file)) return undefined
  return isLastCopy(file) ? lastCopyTexts.mark : lastCopyTexts.missing
}

/** Says why a channel is lost. Undefined if Telegram only refuses it, which has several causes. */
export function causeOfLoss({ cause, reason }: Pick<Losses, 'cause' | 'reason'>) {
  if (!cause) return undefined
  return lostChannelTexts[cause] + (reason ? ` ${lostChannelTexts.reason(reason)}` : '')
}
