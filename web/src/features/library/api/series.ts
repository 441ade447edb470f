import { queryOptions } from '@tanstack/react-query'
import { call } from '@/lib/http'
import { libraryKey } from './keys'

/** The series of the files directly in a folder; without a folder, of the whole library. */
export const seriesListQuery = (folder?: number) =>
  queryOptions({
    queryKey: [...libraryKey, 'series-list', folder ?? 'all'],
    queryFn: ({ signal }) => call('GET /api/series', { query: { folder_id: folder }, signal }),
  })

/** One series with its episodes. */
export const seriesQuery = (key: string) =>
  queryOptions({
    queryKey: [...libraryKey, 'series', key],
    queryFn: ({ signal }) => call('GET /api/series/{key}', { path: { key }, signal }),
  })
