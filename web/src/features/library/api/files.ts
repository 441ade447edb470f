import { queryOptions, skipToken } from '@tanstack/react-query'
import { ROOT } from '@/config/paths'
import { call } from '@/lib/http'
import type { FileQuery } from '@/lib/neighbours'
import { readTracks } from '@/lib/tracks'
import { libraryKey } from '@/lib/library-key'
import type { MediaFile } from '@/lib/media-file'
import { queryOf } from '../core/view'

export const PAGE_SIZE = 100

/** One page of a list of files; the first is 1. */
export const filesQuery = (query: FileQuery, page = 1) =>
  queryOptions({
    queryKey: [...libraryKey, 'files', query, page],
    queryFn: ({ signal }) =>
      call('GET /api/files', { query: { per_page: PAGE_SIZE, ...query, page }, signal }),
    // Later pages are read again, so that scrolling through a large folder does not fill the memory.
    ...(page > 1 && { gcTime: 5 * 60_000, meta: { stored: false } }),
    ...(query.search !== undefined && { gcTime: 30 * 60_000, meta: { stored: false } }),
  })

/** The films and episodes that play without Telegram: the kept ones, then the newest. */
export const atHomeFilesQuery = (more?: FileQuery) =>
  filesQuery({
    ...queryOf({ home: true, type: 'video' }, 'new'),
    folder_id: ROOT,
    recursive: '1',
    kept_first: '1',
    ...more,
  })

/** The ids of a list of files in its order: the first 10,000. */
export const fileIdsQuery = (query: FileQuery) =>
  queryOptions({
    queryKey: [...libraryKey, 'ids', query],
    queryFn: async ({ signal }) =>
      (await call('GET /api/files', { query: { ...query, fields: 'id' }, signal })).ids ?? [],
    gcTime: 60_000,
    meta: { stored: false },
  })

/** The chapters inside an audio file. */
export const chaptersQuery = (file: MediaFile | undefined) =>
  queryOptions({
    queryKey: ['chapters', file?.id, file?.etag],
    queryFn: file ? async ({ signal }) => (await readTracks(file, signal)).chapters : skipToken,
  })
