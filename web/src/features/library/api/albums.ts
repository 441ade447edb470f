import { queryOptions } from '@tanstack/react-query'
import { call } from '@/lib/http'
import { libraryKey } from '@/lib/library-key'

export const albumsQuery = queryOptions({
  queryKey: [...libraryKey, 'albums'],
  queryFn: ({ signal }) => call('GET /api/albums', { signal }),
})

/** One album with its songs. */
export const albumQuery = (album: string) =>
  queryOptions({
    queryKey: [...libraryKey, 'album', album],
    queryFn: ({ signal }) => call('GET /api/albums/{album}', { path: { album }, signal }),
  })
