import { unreachable } from '@/lib/api-error'
import { call } from '@/lib/http'
import type { MediaFile } from '@/lib/media-file'
import { shownViewer } from '@/lib/viewer'
import { persist } from './persist'
import { isUnsent, progressSaved, savedAt } from './save-progress'

/** In ms. A device that has slept needs a while for its network. After this time, the player's own place counts. */
const ANSWERED_WITHIN = 30_000

const newest = (times: (string | null | undefined)[]) =>
  Math.max(0, ...times.map((time) => Date.parse(time ?? '') || 0))

/**
 * Returns the file to continue with, if another player has saved a place since this one has read the `known` files or saved
 * its own. For a book that may be another file. Only the server's times are compared, so the device's clock does not matter.
 */
export function readNewerPlace(file: MediaFile, known: MediaFile[]) {
  const signal = AbortSignal.timeout(ANSWERED_WITHIN)
  const viewer = shownViewer.get()
  const ask = async () => (viewer === shownViewer.get() ? read(file, known, signal) : undefined)
  return persist(ask, signal).catch(() => undefined)
}

async function read(file: MediaFile, known: MediaFile[], signal: AbortSignal) {
  await progressSaved()
  if (isUnsent(file.id)) throw unreachable()
  const { files, play } = await readPlace(file, signal)
  const since = newest(known.flatMap((one) => [one.progress_updated, savedAt.get(one.id)]))
  const saved = newest(files.map((one) => one.progress_updated))
  // Marking a file as unwatched deletes its place.
  const deleted = saved === 0 && since > 0 && !file.work?.book
  return saved > since || deleted ? play : undefined
}

/** Returns the files that share a place with this one, and the one that has it now. */
export async function readPlace({ id, work }: MediaFile, signal: AbortSignal) {
  if (!work?.book) {
    const play = await call('GET /api/files/{id}', { path: { id }, signal })
    return { files: [play], play }
  }
  const book = await call('GET /api/works/{id}', { path: { id: work.id }, signal })
  return { files: book.files, play: book.watched ? undefined : (book.play ?? undefined) }
}
