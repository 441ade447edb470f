import { isNotFound, unreachable } from '@/lib/api-error'
import type { Schemas } from '@/lib/api.gen'
import { call, request } from '@/lib/http'
import { checksumOfText } from '../core/hash'
import type { Range } from '../core/pieces'
import type { Target } from '../core/upload'
import { fetchWithProgress } from './fetch-with-progress'

/** In ms: for requests that only need the catalog, and for those that wait for Telegram. */
export const QUICK = 45_000
const SILENCE = 170_000

/** What the server knows about an upload. */
export interface Status {
  id: number
  missing: Range[]
  done: boolean
  postsLeft: number
  secondsPerPost: number
  /** The hash of the parts that are not missing, if the upload was begun again. */
  receivedHash?: string
  /** Why the finished file has not replaced its earlier version. */
  doubt?: Schemas['Doubt']
}

export function statusOf(upload: Schemas['Upload']): Status {
  const { id, missing, file_id, received_hash: receivedHash, doubt } = upload
  const { posts_left: postsLeft, seconds_per_post: secondsPerPost } = upload
  return { id, missing, done: Boolean(file_id), postsLeft, secondsPerPost, receivedHash, doubt }
}

async function parse(response: Response): Promise<Status> {
  const upload: unknown = await response.json().catch(() => Promise.reject(unreachable()))
  return statusOf(upload as Schemas['Upload'])
}

/** Begins an upload, or finds the one that exists. It cannot be aborted: cancelling needs its id. */
export async function begin(target: Target, type: string): Promise<Status> {
  const { name, folder, fingerprint, source, replace, confirmed, date, hash, size } = target
  const about = {
    filename: name,
    filetype: type,
    folder_id: String(folder),
    fingerprint,
    ...(source !== undefined && { source }),
    ...(replace && { replace: '1' }),
    ...(confirmed && { confirmed: '1' }),
    ...(date !== undefined && { modified: String(date) }),
    ...(hash !== undefined && { hash }),
  }
  const base64 = (text: string) => btoa(String.fromCharCode(...new TextEncoder().encode(text)))
  const metadata = Object.entries(about).map(([name, value]) => `${name} ${base64(value)}`)
  const headers = {
    'Tus-Resumable': '1.0.0',
    'Upload-Length': String(size),
    'Upload-Metadata': metadata.join(),
    'Upload-Checksums': checksumOfText(`${size} ${metadata.join()}`),
  }
  return parse(await request('/api/uploads', { method: 'POST', headers }, { within: QUICK }))
}

export async function getStatus(id: number, signal: AbortSignal): Promise<Status> {
  return statusOf(await call('GET /api/uploads/{id}', { path: { id }, signal, within: QUICK }))
}

/** Returns when the server no longer has the upload. */
export async function drop(id: number, signal: AbortSignal): Promise<void> {
  await call('DELETE /api/uploads/{id}', { path: { id }, signal, within: QUICK }).catch(
    (error: unknown) => {
      if (!isNotFound(error)) throw error
    },
  )
}

/** Lets the server post what it has. The answer names bytes again if Telegram has dropped them. */
export async function finish(id: number, signal: AbortSignal): Promise<Status> {
  const input = { path: { id }, signal, within: SILENCE }
  return statusOf(await call('POST /api/uploads/{id}/finish', input))
}

interface Body {
  start: number
  body: ArrayBuffer
  checksums: string
  signal: AbortSignal
  onSent: (bytes: number) => void
}

export async function sendPiece(
  id: number,
  { start, body, checksums, signal, onSent }: Body,
): Promise<Status> {
  const headers = { 'Content-Type': 'application/octet-stream', 'Upload-Checksums': checksums }
  const init = { method: 'PUT', headers, body, signal }
  const terms = { fetch: fetchWithProgress(SILENCE, onSent) }
  return parse(await request(`/api/uploads/${id}/pieces/${start}`, init, terms))
}
