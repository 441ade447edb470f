import { infiniteQueryOptions, queryOptions } from '@tanstack/react-query'
import type { Schemas } from '@/lib/api.gen'
import { call } from '@/lib/http'
import { libraryKey } from '@/lib/library-key'
import type { Listed } from '../core/lists'

export const PAGE_SIZE = 100

export const listsQuery = queryOptions({
  queryKey: [...libraryKey, 'lists'],
  queryFn: async ({ signal }) => (await call('GET /api/lists', { signal })).lists,
  // A collection is named after films, which may be another owner's.
  meta: { stored: false },
})

/** The lists to choose from. With an entry, each says whether it contains that. */
export const listChoicesQuery = (query?: Listed) =>
  queryOptions({
    queryKey: ['list-choices', query],
    queryFn: ({ signal }) => call('GET /api/lists', { query, signal }),
    gcTime: 0,
  })

/** A list, which is read page after page. */
export const listQuery = (id: number) =>
  infiniteQueryOptions({
    queryKey: [...libraryKey, 'list-pages', id],
    queryFn: ({ pageParam: cursor, signal }) =>
      call('GET /api/lists/{id}', { path: { id }, query: { cursor, limit: PAGE_SIZE }, signal }),
    initialPageParam: undefined as string | undefined,
    getNextPageParam: (page) => page.next_cursor,
  })

export const playlistFileQuery = (id: number) =>
  queryOptions({
    queryKey: [...libraryKey, 'playlist-file', id],
    queryFn: ({ signal }) => call('GET /api/files/{id}', { path: { id }, signal }),
  })

/** The entries of an .m3u file. They are not read again after each song, because they can be thousands. */
export const playlistEntriesQuery = (id: number) =>
  queryOptions({
    queryKey: ['playlist-entries', id],
    queryFn: ({ signal }) => call('GET /api/files/{id}/entries', { path: { id }, signal }),
  })

export const addList = (body: Schemas['AddList']) => call('POST /api/lists', { body })

export const renameList = (id: number, name: string) =>
  call('PATCH /api/lists/{id}', { path: { id }, body: { name } })

export const deleteList = (id: number) => call('DELETE /api/lists/{id}', { path: { id } })

export const moveInList = (id: number, entry: Listed, position: number) =>
  call('PATCH /api/lists/{id}/items', { path: { id }, body: { ...entry, position } })

export async function readQueue(id: number, query: { from?: number; shuffle?: boolean }) {
  return (await call('GET /api/lists/{id}/queue', { path: { id }, query })).files
}
