import {
  infiniteQueryOptions,
  queryOptions,
  useMutation,
  useQueryClient,
} from '@tanstack/react-query'
import { toast, toastError } from '@/components/ui/toast'
import type { Schemas } from '@/lib/api.gen'
import { formatSize } from '@/lib/format'
import { call } from '@/lib/http'
import { keepHere } from '@/lib/keeps'
import { libraryKey } from '@/lib/library-key'
import { keepTexts } from '@/lib/texts/keeps'

/** In ms. No event reports a move or the copies at home, and the server counts all files for them. */
const POLL_MOVING = 2_000
const POLL_AT_REST = 30_000

export const safetyQuery = queryOptions({
  queryKey: ['safety'],
  queryFn: ({ signal }) => call('GET /api/admin/safety', { signal }),
  gcTime: 0,
  refetchInterval: POLL_AT_REST,
})

export const moveQuery = queryOptions({
  queryKey: ['move'],
  queryFn: ({ signal }) => call('GET /api/admin/channel', { signal }),
  gcTime: 0,
  refetchInterval: ({ state }) => (state.data?.state === 'moving' ? POLL_MOVING : POLL_AT_REST),
})

/** The person's own files that only their originals can bring back. */
export const lostFilesQuery = infiniteQueryOptions({
  queryKey: [...libraryKey, 'lost-files'],
  queryFn: ({ signal, pageParam }) =>
    call('GET /api/lost-files', { query: { page: pageParam }, signal }),
  initialPageParam: 1,
  getNextPageParam: ({ page, per_page, total }) => (page * per_page < total ? page + 1 : undefined),
  gcTime: 0,
  meta: { stored: false },
})

/** A channel, and what a move to it would do. */
export type MovePlan = Schemas['NewChannel'] & Schemas['MovePreview']

export async function planMove(channel_id: number): Promise<MovePlan> {
  return {
    channel_id,
    ...(await call('POST /api/admin/channel/preview', { body: { channel_id } })),
  }
}

export function useStartMove({ channel_id }: MovePlan, onStarted: () => void) {
  const client = useQueryClient()
  return useMutation({
    mutationFn: () => call('POST /api/admin/channel', { body: { channel_id } }),
    onSuccess: (move) => {
      client.setQueryData(moveQuery.queryKey, move)
      onStarted()
    },
  })
}

export function useKeepSuggested({
  folder_id,
  name,
}: Pick<Schemas['SuggestedFolder'], 'folder_id' | 'name'>) {
  const client = useQueryClient()
  return useMutation({
    mutationFn: () => keepHere(client, { folder_id }),
    onSuccess: ({ size }) => toast({ text: keepTexts.started(name, formatSize(size)) }),
    onError: toastError,
    onSettled: () => client.invalidateQueries(safetyQuery),
  })
}
