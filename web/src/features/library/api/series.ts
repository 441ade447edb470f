import { queryOptions, useQuery } from '@tanstack/react-query'
import { useMemo } from 'react'
import { call } from '@/lib/http'
import { libraryKey } from '@/lib/library-key'
import type { Series } from '../core/item'
import { favouriteWorksQuery } from './lists'

/** The series of the files directly in a folder. */
export const seriesListQuery = (folder: number) =>
  queryOptions({
    queryKey: [...libraryKey, 'series-list', folder],
    queryFn: ({ signal }) => call('GET /api/series', { query: { folder_id: folder }, signal }),
  })

/** The series with episodes that play without Telegram. */
export const atHomeSeriesQuery = queryOptions({
  queryKey: [...libraryKey, 'series-list', 'at-home'],
  queryFn: ({ signal }) => call('GET /api/series', { query: { at_home: '1' }, signal }),
})

/** Adds to the series of these lists whether they are favourites. */
export function useWithFavourites(all: Series[] | undefined): Series[] {
  const liked = useQuery({ ...favouriteWorksQuery, enabled: Boolean(all?.length) }).data
  return useMemo(() => {
    const ids = new Set(liked?.map((one) => one.work_id))
    return all?.map((series) => ({ ...series, favorite: ids.has(series.work_id) })) ?? []
  }, [all, liked])
}
