import { useInfiniteQuery } from '@tanstack/react-query'
import { useCallback } from 'react'
import { worksFromQuery, worksQuery } from '../../api/works'
import type { WorkQuery } from '../../core/work'
import { usePlaces } from '../lists/use-places'

/**
 * Has a place for each work of a list, and reads the first page and those in sight. An older server
 * sends no total; its list grows page after page.
 */
export function useWallPages(wanted: WorkQuery) {
  const query = useInfiniteQuery(worksQuery(wanted))
  const { data, dataUpdatedAt, hasNextPage, isFetching, isError, fetchNextPage } = query
  const readMore = useCallback(() => void fetchNextPage({ cancelRefetch: false }), [fetchNextPage])
  const pageAt = (offset: number) => worksFromQuery(wanted, offset)
  const {
    items: works,
    source,
    onPlaces,
  } = usePlaces(data?.works, dataUpdatedAt, data?.total, pageAt)

  return {
    works,
    total: data && !hasNextPage ? works.length : undefined,
    olderServer: data !== undefined && data.total === undefined,
    sections: data?.sections ?? [],
    sources: [query, source],
    onPlaces,
    onMore: hasNextPage && !isFetching && !isError ? readMore : undefined,
  }
}
