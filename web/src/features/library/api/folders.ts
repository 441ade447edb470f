import { type QueryClient, queryOptions, useQuery, useQueryClient } from '@tanstack/react-query'
import { useCallback, useMemo } from 'react'
import { ROOT } from '@/config/paths'
import { distinct, foldersKey, foldersQuery } from '@/lib/folders'
import { call } from '@/lib/http'
import { libraryKey } from '@/lib/library-key'
import type { Folder, MediaFile, PathOf } from '@/lib/media-file'
import { foldersAfter } from '../core/change'
import { pathTo } from '../core/tree'
import { usePendingChanges } from './changes'
import { PAGE_SIZE } from './files'

/** The folders in a folder by name, from any place on. */
export const subfoldersQuery = (parent_id: number, offset = 0, limit = PAGE_SIZE) =>
  queryOptions({
    queryKey: [...foldersKey, 'in', parent_id, offset, limit],
    queryFn: async ({ signal }) => ({
      offset,
      items: await call('GET /api/folders', { query: { parent_id, offset, limit }, signal }),
    }),
    ...(offset > 0 && { gcTime: 5 * 60_000, meta: { stored: false } }),
  })

/** The first page of the folders in a folder, and the number of all. */
export function useFirstSubfolders(id: number) {
  const first = useQuery(subfoldersQuery(id))
  const length = first.data?.items.length
  const count = useQuery({
    queryKey: [...libraryKey, 'folder-count', id],
    queryFn: async ({ signal }) =>
      (await call('GET /api/folders/{id}', { path: { id }, query: { per_page: 1 }, signal }))
        .folder_count,
    enabled: length === PAGE_SIZE,
  })
  return { first, total: length === PAGE_SIZE ? count : { data: length, error: null } }
}

/** The folders that screens and dialogs have read, each in its newest version. */
export function knownFolders(client: QueryClient): Folder[] {
  const read = client.getQueryCache().findAll({ queryKey: foldersKey })
  return distinct(
    read
      .sort((a, b) => a.state.dataUpdatedAt - b.state.dataUpdatedAt)
      .flatMap(({ state }) => {
        const data = (state.data ?? []) as Folder[] | { items: Folder[] }
        return Array.isArray(data) ? data : data.items
      }),
  )
}

/** The way down to a folder, with the changes that are on their way; undefined while it is not known. */
export function usePath(id: number) {
  const client = useQueryClient()
  const query = useQuery(foldersQuery([id]))
  const changes = usePendingChanges()
  const path = useMemo(
    // The screen before usually had this folder.
    () => pathTo(foldersAfter(query.data ?? knownFolders(client), changes), id),
    [query.data, client, changes, id],
  )
  return { query, path }
}

/** Reads the folders of the files that have a copy with the same name in another folder. `cardTitles` shows them. */
export function usePathsOfCopies(files: MediaFile[]): PathOf {
  const ids = useMemo(() => {
    const first = new Map(files.map((file) => [file.file_name, file.folder_id]))
    return files.flatMap(({ file_name, folder_id }) =>
      first.get(file_name) === folder_id ? [] : [folder_id, first.get(file_name)],
    )
  }, [files])
  const { data } = useQuery({ ...foldersQuery(ids), enabled: ids.length > 0 })
  return useCallback((id) => data && pathTo(data, id ?? ROOT)?.map(({ name }) => name), [data])
}
