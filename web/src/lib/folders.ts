import { keepPreviousData, queryOptions, useQuery } from '@tanstack/react-query'
import { call } from './http'
import { libraryKey } from './library-key'
import type { Folder } from './media-file'
import { useDebounced } from './use-debounced'
import { wordsOf } from './words'

// Each list here also has the folders above its folders, so screens select from it what they show.

export const foldersKey = [...libraryKey, 'folders'] as const

/** The server sends so many folders at most, and takes so many ids. */
const MOST = 100
/** A search text of so many characters fits the server's 256 bytes. */
const LONGEST_SEARCH = 85
/** In ms: a search begins after such a pause in typing. */
const TYPING = 120

const readFolders = (query: object, signal: AbortSignal) =>
  call('GET /api/folders', { query: { all: '1', limit: MOST, ...query }, signal })

/** Returns each folder once: its last version, at its first place. */
export const distinct = (folders: Folder[]) => [
  ...new Map(folders.map((folder) => [folder.id, folder])).values(),
]

/** Some folders. The root is in no list, and needs no request. */
export function foldersQuery(wanted: (number | null | undefined)[]) {
  const ids = [...new Set(wanted)].filter(Boolean)
  return queryOptions({
    queryKey: [...foldersKey, 'ids', ids],
    queryFn: async ({ signal }) => {
      const folders: Folder[] = []
      for (let at = 0; at < ids.length; at += MOST)
        folders.push(...(await readFolders({ ids: ids.slice(at, at + MOST) }, signal)))
      return distinct(folders)
    },
  })
}

/** The first folders whose names have these words. Without a text: the first ones, level by level. */
export const foundFoldersQuery = (text?: string, limit = MOST) =>
  queryOptions({
    queryKey: [...foldersKey, 'found', text, limit],
    queryFn: ({ signal }) => readFolders({ search: text?.slice(0, LONGEST_SEARCH), limit }, signal),
    gcTime: 5 * 60_000,
    meta: { stored: false },
  })

/** The folders for a dialog with a search field. A small library is read once, and needs no search. */
export function useFolderSearch(typed: string) {
  const first = useQuery(foundFoldersQuery())
  const large = first.data?.length === MOST
  const text = large && wordsOf(typed).length > 0 ? typed.trim() : ''
  const settled = useDebounced(text, TYPING)
  const query = useQuery({
    ...foundFoldersQuery(settled === '' ? undefined : settled),
    placeholderData: keepPreviousData,
  })
  const folders = query.data ?? []
  return {
    query,
    folders,
    /** The folders are not yet those for the typed text. */
    searching: text !== settled || query.isPending || query.isPlaceholderData,
    /** The server may have more such folders. */
    more: large && folders.length >= MOST,
  }
}
