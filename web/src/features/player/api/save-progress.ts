import type { Schemas } from '@/lib/api.gen'
import { ApiError, hasCode, restOf, unreachable } from '@/lib/api-error'
import { call } from '@/lib/http'
import type { MediaFile } from '@/lib/media-file'
import { retryPause } from '@/lib/pause'
import { readKept, readPreferences, writeKept } from '@/lib/preferences'
import { onViewerLeave } from '@/lib/session'
import { shownViewer } from '@/lib/viewer'

// The browser keeps the last place in each file for its viewer until the server has it. Any tab of that
// viewer sends it, with the time at which it was played. The server decides which place is the newest.

type Place = Schemas['SaveProgress']

interface Report {
  id: number
  place: Place
  /** The server had saved the report before this one. So it has probably got this one too, if only the page has closed. */
  follows: boolean
}

const MOST_KEPT = 1_000
/** In ms. */
const ANSWERED_WITHIN = 10_000

const sending = new Set<Promise<unknown>>()
let flushing: Promise<void> | undefined
let timer: ReturnType<typeof setTimeout> | undefined
let failures = 0

/** For each file, the server's time of the last place that it has saved from this page. */
export const savedAt = new Map<number, string>()

onViewerLeave(() => {
  clearTimeout(timer)
  sending.clear()
  savedAt.clear()
  flushing = undefined
  failures = 0
})

/** Saves how far a file was watched, now or when the server is back. The page may be closed meanwhile. */
export function saveProgress(id: number, place: Place, viewer = shownViewer.get()): void {
  if (viewer === undefined) return
  // The server does not save such a report, so it must not replace one that waits.
  if (place.keepalive) return void send(viewer, id, place).catch(() => undefined)
  const report = { id, place, follows: savedAt.has(id) && failures === 0 }
  // An end that waits carries the watched mark. It goes first, because the server ignores an older report.
  const others = unsentOf(viewer).filter(
    (one) => one.id !== id || (one.place.completed && !place.completed),
  )
  const end = others.find((one) => one.id === id)
  writeKept(viewer, 'places', [...others, report].slice(-MOST_KEPT))
  const delivered = end
    ? deliver(viewer, end, true).then((failure) => failure ?? deliver(viewer, report))
    : deliver(viewer, report)
  const sent: Promise<unknown> = delivered.then(() => sending.delete(sent))
  sending.add(sent)
}

/**
 * Tries to send all places of the viewer, so that a file read after this resumes at the right one.
 * Those of other files count too, because the versions of a film share their place.
 */
export async function progressSaved(): Promise<void> {
  await Promise.all(sending)
  await (flushing ??= flush().finally(() => (flushing = undefined)))
}

/** Reports whether the server lacks the last place in a file. */
export const isUnsent = (id: number) => unsentOf(shownViewer.get()).some((one) => one.id === id)

/** Returns a file with the place that the server still lacks, unless it has a newer one. */
export function withUnsent(file: MediaFile): MediaFile {
  const reports = unsentOf(shownViewer.get()).filter(({ id }) => id === file.id)
  const place = reports.pop()?.place
  if (!place?.at || place.at < (file.progress_updated ?? '')) return file
  return { ...file, start_at: place.completed ? 0 : Math.floor(place.position) }
}

function unsentOf(viewer: string | undefined): Report[] {
  const stored = viewer && readKept(viewer, 'places')
  return Array.isArray(stored) ? (stored as Report[]) : []
}

/** Sends the oldest first. It stops at a failure that the others would meet too. */
async function flush(): Promise<void> {
  const viewer = shownViewer.get()
  if (viewer === undefined) return
  for (const report of unsentOf(viewer)) {
    const failure = await deliver(viewer, report, true)
    if (failure !== undefined && !(failure instanceof ApiError && failure.status === 500)) return
  }
}

/** Returns the failure if the report must be sent again, and plans that. */
async function deliver(viewer: string, report: Report, again = false): Promise<unknown> {
  const { id, follows } = report
  const place = { ...report.place, server_time: true }
  try {
    // A report that is repeated must not bring back a film that was marked as unwatched since.
    const asks = again && follows
    if (!asks || (await send(viewer, id, { ...place, keepalive: true })).id !== 0) {
      const { position, updated_at } = await send(viewer, id, place)
      if (position === Math.floor(place.position) && viewer === shownViewer.get())
        savedAt.set(id, updated_at)
    }
  } catch (error) {
    // Only these answers are about the report. A locked login and a proxy refuse each request.
    if (!hasCode(error, 'not_found') && !hasCode(error, 'invalid')) {
      clearTimeout(timer)
      timer = setTimeout(
        () => void progressSaved(),
        Math.max(retryPause(failures++), restOf(error)),
      )
      return error
    }
  }
  failures = 0
  const left = unsentOf(viewer).filter((one) => JSON.stringify(one) !== JSON.stringify(report))
  writeKept(viewer, 'places', left)
  return undefined
}

async function send(viewer: string, id: number, place: Place) {
  if (viewer !== readPreferences().viewer) throw unreachable()
  return call('PUT /api/files/{id}/progress', {
    path: { id },
    body: { ...place, viewer },
    keepalive: true,
    within: ANSWERED_WITHIN,
  })
}
