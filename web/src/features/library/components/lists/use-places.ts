import {
  type QueryKey,
  useQueries,
  type UseQueryOptions,
  type UseQueryResult,
} from '@tanstack/react-query'
import { useCallback, useMemo, useState } from 'react'
import { useDebounced } from '@/lib/use-debounced'
import { PAGE_SIZE } from '../../api/files'
import { pagesWith, PASSING } from './use-file-entries'

interface Page {
  offset: number
  items: { id: number }[]
}

const combine = (results: UseQueryResult<Page>[]) => ({
  pages: results.flatMap(({ data, dataUpdatedAt }) => (data ? { ...data, dataUpdatedAt } : [])),
  error: results.find((result) => result.isError && result.isEnabled)?.error ?? null,
})

/** Returns the offsets of the pages that `pagesWith` names, without the first page. */
export const offsetsOf = (pages: string) =>
  pages
    .split(',')
    .slice(1)
    .map((page) => (Number(page) - 1) * PAGE_SIZE)

/**
 * Has a place for each item of a list that begins with `first`, and reads the pages in sight.
 * `pageAt` returns the query of a Page.
 */
export function usePlaces<T extends { id: number }>(
  first: T[] | undefined,
  dataUpdatedAt: number,
  total: number | undefined,
  pageAt: (offset: number) => { queryKey: QueryKey },
) {
  const [inSight, setInSight] = useState(pagesWith([]))
  const onPlaces = useCallback((places: number[]) => setInSight(pagesWith(places)), [])
  const settled = offsetsOf(useDebounced(inSight, PASSING))
  // Pages that were passed stay in the list, so that a selection can span them.
  const [passed, setPassed] = useState<number[]>([])
  const offsets = [...new Set([...passed, ...offsetsOf(inSight)])]
  if (offsets.length > passed.length) setPassed(offsets)
  const { pages, error } = useQueries({
    queries: offsets
      .filter((offset) => offset < (total ?? 0))
      .map((offset): UseQueryOptions<Page> => ({
        ...pageAt(offset),
        enabled: settled.includes(offset),
      })),
    combine,
  })

  const items = useMemo(() => {
    if (first === undefined) return []
    const all = Array<T | undefined>(total ?? first.length).fill(undefined)
    const placed = new Set<number>()
    // Two pages that were read at different times may have the same item. The newer one is right.
    const read = [{ offset: 0, items: first, dataUpdatedAt }, ...pages]
    for (const { offset, items } of read.sort((a, b) => b.dataUpdatedAt - a.dataUpdatedAt))
      items.slice(0, all.length - offset).forEach((item, i) => {
        if (!placed.has(item.id)) all[offset + i] = item as T
        placed.add(item.id)
      })
    return all
  }, [first, total, dataUpdatedAt, pages])

  return { items, source: { data: pages, error }, onPlaces }
}
