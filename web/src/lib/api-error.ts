import type { Schemas } from './api.gen'

/** The server's codes, and those that the app makes up for what the server cannot say. */
export type ErrorCode =
  Schemas['ErrorCode'] | 'unreachable' | 'unreadable' | 'unknown' | 'no_telegram' | 'held'

/** Why a call has no answer. Screens decide what to show; words for people are in error-words. */
export class ApiError extends Error {
  override name = 'ApiError'

  constructor(
    /** HTTP status; 0 = nobody answered. */
    readonly status: number,
    /** The contract's machine word; `unreachable` with status 0. */
    readonly code: ErrorCode,
    /** One sentence of the server, in the page's language if it has a translation. */
    readonly detail: string,
    readonly requestId?: string,
    /** Seconds to wait before another try, where the server said so. */
    readonly retryAfter?: number,
    /** The fields that are invalid, with status 422. */
    readonly invalid?: { field: string }[],
  ) {
    super(`${code}: ${detail}`)
  }
}

/** Nobody answered. */
export function unreachable(): ApiError {
  return new ApiError(0, 'unreachable', 'nobody answered')
}

/** The server answers, and says that no node of its site reaches Telegram. */
export function noTelegram(): ApiError {
  return new ApiError(503, 'no_telegram', 'no node reaches Telegram')
}

/** A failure that another try may mend: nobody there, or a server that said "later". */
export function isTransient(error: unknown): boolean {
  // A channel returns only after a person has done something in Telegram.
  if (!(error instanceof ApiError) || error.code === 'channel_unavailable') return false
  return [0, 429, 502, 503, 504].includes(error.status)
}

/** Milliseconds until the server wants to be asked again; 0 = it did not say. */
export function restOf(error: unknown): number {
  return error instanceof ApiError ? (error.retryAfter ?? 0) * 1_000 : 0
}

/** True of a call that failed because nobody is logged in. */
export function isSignedOut(error: unknown): boolean {
  return error instanceof ApiError && error.status === 401
}

export function hasCode(error: unknown, ...codes: ErrorCode[]): boolean {
  return error instanceof ApiError && codes.includes(error.code)
}

/** True of a call that the login may not make. If even its own account is refused, the person was removed. */
export function isForbidden(error: unknown): boolean {
  return hasCode(error, 'forbidden')
}

/** True where the thing asked for is not there, or not ours. */
export function isNotFound(error: unknown): boolean {
  return error instanceof ApiError && error.status === 404
}

/** True where the server cannot make a JPEG of a photo, so that another try is useless. */
export function isNotConverted(error: unknown): error is ApiError {
  return hasCode(error, 'no_converter', 'damaged_photo')
}

/** The server allows no new login over this connection, and its detail says what to do. */
export function needsHTTPS(error: unknown): error is ApiError {
  return error instanceof ApiError && error.code === 'https_required'
}
