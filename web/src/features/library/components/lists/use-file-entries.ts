import { type QueryClient, useQueries, type UseQueryResult } from '@tanstack/react-query'
import { useMemo, useState } from 'react'
import type { Schemas } from '@/lib/api.gen'
import { cardTitles, type MediaFile } from '@/lib/media-file'
import { useDebounced } from '@/lib/use-debounced'
import { usePendingChanges } from '../../api/changes'
import { filesQuery, PAGE_SIZE } from '../../api/files'
import { usePathsOfCopies } from '../../api/folders'
import { fileAfter } from '../../core/change'
import { type Entry, fileEntry } from '../../core/item'
import type { FileQuery } from '@/lib/neighbours'
import { hasOneFilePerTitle, stillMatches } from '../../core/view'

/** Pages that are scrolled past in less than so many ms are not read. */
export const PASSING = 80

type Page = Schemas['FileList']

const combine = (results: UseQueryResult<Page>[]) => ({
  pages: results.map((result) => result.data),
  error: results.find((result) => result.isError)?.error ?? null,
})

const lastEntries = new WeakMap<MediaFile, Entry>()

/** Returns the same entry as last time if nothing has changed, so that its card is not drawn again. */
function entryOf(file: MediaFile, title: string | undefined, whole: boolean): Entry {
  const last = lastEntries.get(file)
  if (last?.item.type === 'file' && last.title === title && last.item.whole === whole) return last
  const entry: Entry = { ...fileEntry(file, title), item: { type: 'file', file, whole } }
  lastEntries.set(file, entry)
  return entry
}

const joinPages = (pages: number[]) => [...new Set(pages)].sort((a, b) => a - b).join()

/** Returns the numbers of the pages with these places, and of the first page, separated by commas. */
export function pagesWith(places: number[]): string {
  const pageOf = (place: number) => Math.floor(Math.max(0, place) / PAGE_SIZE) + 1
  return joinPages([1, ...places.map(pageOf)])
}

/** Reads the cards at these places of a list that has one card for each title, by the ids of their files. */
export async function readTitles(client: QueryClient, query: FileQuery, places: number[]) {
  const numbers = pagesWith(places).split(',').map(Number)
  const pages = await Promise.all(numbers.map((page) => client.query(filesQuery(query, page))))
  const files = pages.flatMap((page) => page.files)
  return new Map(files.map((file) => [file.id, entryOf(file, undefined, true)]))
}

/**
 * A list of files with an entry for each place. Only the `wanted` pages, as `pagesWith` names them,
 * are read; the other entries are undefined. `entries` is undefined until the first page is there.
 * With `byFileName` the titles are the file names.
 */
export function useFileEntries(query: FileQuery | undefined, wanted: string, byFileName: boolean) {
  const changes = usePendingChanges()
  // Files that leave shorten the list only while their pages are read, and the length decides which
  // pages are wanted. So no page is dropped during a change: the two would change each other forever.
  const [kept, setKept] = useState(wanted)
  const read = changes.length > 0 ? joinPages(`${kept},${wanted}`.split(',').map(Number)) : wanted
  if (read !== kept) setKept(read)
  const numbers = read.split(',').map(Number)
  const settled = useDebounced(read, PASSING).split(',').map(Number)
  const { pages, error } = useQueries({
    queries: query
      ? numbers.map((page) => ({ ...filesQuery(query, page), enabled: settled.includes(page) }))
      : [],
    combine,
  })

  const pathOf = usePathsOfCopies(
    useMemo(() => pages.flatMap((page) => page?.files ?? []), [pages]),
  )

  const entries = useMemo(() => {
    if (query === undefined) return []
    if (pages[0] === undefined) return undefined
    const places = new Map<number, number>()
    const leaving = new Set<number>()
    const files = pages.flatMap((page) =>
      (page?.files ?? []).flatMap((stored, i) => {
        // Two pages that were read at different times may have the same file.
        if (page === undefined || places.has(stored.id)) return []
        const place = (page.page - 1) * PAGE_SIZE + i
        places.set(stored.id, place)
        const file = fileAfter(stored, changes)
        if (file === stored || (file && stillMatches(file, query))) return file
        leaving.add(place)
        return []
      }),
    )
    const titles = byFileName ? files.map((file) => file.file_name) : cardTitles(files, pathOf)
    const whole = !byFileName && hasOneFilePerTitle(query)
    const all = Array<Entry | undefined>(pages[0].total).fill(undefined)
    files.forEach((file, i) => {
      const place = places.get(file.id) ?? 0
      if (place < all.length) all[place] = entryOf(file, titles[i], whole)
    })
    return leaving.size > 0 ? all.filter((_, place) => !leaving.has(place)) : all
  }, [query, pages, changes, byFileName, pathOf])

  return { entries, error }
}
