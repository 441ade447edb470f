import { useInfiniteQuery, useQueries, type UseQueryResult } from '@tanstack/react-query'
import { useCallback, useMemo, useState } from 'react'
import { useDebounced } from '@/lib/use-debounced'
import { PAGE_SIZE } from '../../api/files'
import { worksFromQuery, worksQuery } from '../../api/works'
import type { Work, WorkQuery } from '../../core/work'
import { pagesWith, PASSING } from '../lists/use-file-entries'

const combine = (results: UseQueryResult<{ offset: number; works: Work[] }>[]) => ({
  pages: results.flatMap(({ data, dataUpdatedAt }) => (data ? { ...data, dataUpdatedAt } : [])),
  error: results.find((result) => result.isError && result.isEnabled)?.error ?? null,
})

/** Returns the offsets of the pages that `pagesWith` names, without the first page. */
const offsetsOf = (pages: string) =>
  pages
    .split(',')
    .slice(1)
    .map((page) => (Number(page) - 1) * PAGE_SIZE)

/**
 * Has a place for each work of a list, and reads the first page and those in sight. An older server
 * sends no total; its list grows page after page.
 */
export function useWallPages(wanted: WorkQuery) {
  const query = useInfiniteQuery(worksQuery(wanted))
  const { data, dataUpdatedAt, hasNextPage, isFetching, isError, fetchNextPage } = query
  const readMore = useCallback(() => void fetchNextPage({ cancelRefetch: false }), [fetchNextPage])

  const [inSight, setInSight] = useState(pagesWith([]))
  const onPlaces = useCallback((places: number[]) => setInSight(pagesWith(places)), [])
  const settled = offsetsOf(useDebounced(inSight, PASSING))
  // Pages that were passed stay in the list, so that a selection can span them.
  const [passed, setPassed] = useState<number[]>([])
  const offsets = [...new Set([...passed, ...offsetsOf(inSight)])]
  if (offsets.length > passed.length) setPassed(offsets)
  const { pages, error } = useQueries({
    queries: offsets
      .filter((offset) => offset < (data?.total ?? 0))
      .map((offset) => ({ ...worksFromQuery(wanted, offset), enabled: settled.includes(offset) })),
    combine,
  })

  const works = useMemo(() => {
    if (data === undefined) return []
    const all = Array<Work | undefined>(data.total ?? data.works.length).fill(undefined)
    const placed = new Set<number>()
    // Two pages that were read at different times may have the same work. The newer one is right.
    const read = [{ offset: 0, works: data.works, dataUpdatedAt }, ...pages]
    for (const { offset, works } of read.sort((a, b) => b.dataUpdatedAt - a.dataUpdatedAt))
      works.slice(0, all.length - offset).forEach((work, i) => {
        if (!placed.has(work.id)) all[offset + i] = work
        placed.add(work.id)
      })
    return all
  }, [data, dataUpdatedAt, pages])

  return {
    works,
    total: data && !hasNextPage ? works.length : undefined,
    olderServer: data !== undefined && data.total === undefined,
    sections: data?.sections ?? [],
    sources: [query, { data: pages, error }],
    onPlaces,
    onMore: hasNextPage && !isFetching && !isError ? readMore : undefined,
  }
}
