import { call } from '@/lib/http'
import { type MediaFile, songsOf } from '@/lib/media-file'
import { listAround } from '@/lib/neighbours'
import { persist } from './persist'

const PAGE_SIZE = 100
const PAGES = 3

/** Returns the files of a book, or the songs of the list that a song was opened from: its page and the following ones. */
export async function songsAround(song: MediaFile, signal: AbortSignal): Promise<MediaFile[]> {
  if (song.work?.book) {
    const path = { id: song.work.id }
    return songsOf(await persist(() => call('GET /api/works/{id}', { path, signal }), signal))
  }
  const { query, ids } = await listAround(song, signal)
  if (ids.length === 1) return [song]
  const first = Math.floor(ids.indexOf(song.id) / PAGE_SIZE)
  const count = Math.min(PAGES, Math.ceil(ids.length / PAGE_SIZE) - first)
  const pages = Array.from({ length: count }, (_, i) =>
    call('GET /api/files', {
      query: { ...query, per_page: PAGE_SIZE, page: first + i + 1 },
      signal,
    }),
  )
  return (await Promise.all(pages)).flatMap((page) => page.files)
}
