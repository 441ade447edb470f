import { ApiError } from '@/lib/api-error'

export const CODE_LENGTH = 6

/** The server holds the request for a right code for 25 s, and refuses a wrong one at once. */
const HELD = 20_000

/** Returns the first six digits of a text. It may have spaces, dashes, and Arabic or wide digits. */
export function digitsOf(text: string): string {
  const digits = text.match(/[0-9\u0660-\u0669\u06f0-\u06f9\uff10-\uff19]/g) ?? []
  return digits
    .slice(0, CODE_LENGTH)
    .map((digit) => digit.charCodeAt(0) % 16)
    .join('')
}

/**
 * Sends a code again and again while the user has not answered the bot's question. The code expires
 * after two minutes, which ends the wait. A wrong code throws `authorization_pending`.
 */
export async function untilConfirmed<T>(send: () => Promise<T>, now: () => number): Promise<T> {
  for (;;) {
    const sent = now()
    try {
      return await send()
    } catch (error) {
      const pending = error instanceof ApiError && error.code === 'authorization_pending'
      if (!pending || now() - sent < HELD) throw error
    }
  }
}
