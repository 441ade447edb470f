import { queryOptions } from '@tanstack/react-query'
import { isNotFound } from '@/lib/api-error'
import { call } from '@/lib/http'

/** In ms. A channel counts as lost only after ten minutes. */
const ASK_AGAIN = 30_000

/** Whether the storage channel is lost. A leader of an older version does not say. */
export const storageQuery = queryOptions({
  queryKey: ['storage-channel'],
  queryFn: ({ signal }) => call('GET /api/storage-channel', { signal }),
  gcTime: 0,
  refetchInterval: ({ state }) => !isNotFound(state.error) && ASK_AGAIN,
})

/** Starts to post a missing file again, from the disks at home. */
export const sendFileAgain = (id: number) =>
  call('POST /api/files/{id}/send-again', { path: { id } })
