import { ApiError, isTransient, restOf, unreachable } from '@/lib/api-error'
import type { Schemas } from '@/lib/api.gen'
import { request } from '@/lib/http'
import { pause, retryPause } from '@/lib/pause'

/** The node takes at most so many bytes in one request. */
const PIECE = 1 << 20
/** In ms. The node waits two minutes for a piece, and then for Telegram. */
const PIECE_WITHIN = 170_000
/** An upload fails after so many failed requests in a row, which takes about five minutes. */
const MOST_FAILURES = 40
/** An upload fails when the node has refused its offset so often. */
const MOST_RESTARTS = 3

const TUS = { 'Tus-Resumable': '1.0.0' }

/** With its folder, name and size, this tells the node which upload a file continues. */
export const fingerprintOf = (file: File) => String(file.lastModified)

export interface Sending {
  signal: AbortSignal
  /** Returns the folder for the file. It is called again if it fails. */
  folder: () => Promise<number>
  onProgress: (id: number, offset: number) => void
  /** The upload waits after this failure, and then continues by itself. */
  onWait: (why: unknown) => void
}

/** Sends a file with the protocol tus, and continues where an earlier attempt has stopped. */
export async function sendFile(
  file: File,
  { signal, folder, onProgress, onWait }: Sending,
): Promise<void> {
  let [failures, restarts] = [0, 0]
  for (;;) {
    let begun = false
    try {
      const { id, offset: start } = await begin(file, await folder(), signal)
      begun = true
      onProgress(id, start)
      for (let offset = start; offset < file.size; failures = 0) {
        offset = await sendPiece(file, id, offset, signal)
        onProgress(id, offset)
      }
      return
    } catch (error) {
      signal.throwIfAborted()
      const status = error instanceof ApiError ? error.status : undefined
      const lost = begun && (status === 404 || status === 409)
      const passing = isTransient(error) || status === 408
      if (lost ? ++restarts > MOST_RESTARTS : !passing || ++failures > MOST_FAILURES) throw error
      if (lost) continue
      onWait(error)
      await pause(Math.max(retryPause(failures - 1), restOf(error)), signal)
    }
  }
}

async function begin(file: File, folder: number, signal: AbortSignal) {
  const about = {
    filename: file.name,
    filetype: file.type,
    folder_id: String(folder),
    fingerprint: fingerprintOf(file),
  }
  const base64 = (text: string) => btoa(String.fromCharCode(...new TextEncoder().encode(text)))
  const metadata = Object.entries(about).map(([name, value]) => `${name} ${base64(value)}`)
  const headers = { ...TUS, 'Upload-Length': String(file.size), 'Upload-Metadata': metadata.join() }
  const response = await request('/api/uploads', { method: 'POST', headers, signal }, 45_000)
  return (await response.json().catch(() => Promise.reject(unreachable()))) as Schemas['Upload']
}

/** Returns the offset of the next piece. */
async function sendPiece(
  file: File,
  id: number,
  offset: number,
  signal: AbortSignal,
): Promise<number> {
  // The piece is read first, because a file that has changed would look like a failure of the network.
  const body = await file.slice(offset, offset + PIECE).arrayBuffer()
  const headers = {
    ...TUS,
    'Upload-Offset': String(offset),
    'Content-Type': 'application/offset+octet-stream',
  }
  const response = await request(
    `/api/uploads/${id}`,
    { method: 'PATCH', headers, body, signal },
    PIECE_WITHIN,
  )
  const next = Number(response.headers.get('Upload-Offset'))
  if (!(next > offset)) throw unreachable()
  return next
}
