import { ApiError } from '@/lib/api-error'
import { onlyDigits } from '@/lib/language/digits'

export const CODE_LENGTH = 6

/** The server holds the request for a right code for 25 s, and refuses a wrong one at once. */
const HELD = 20_000

/** Returns the first six digits of a text. It may have spaces, dashes, and digits of any script. */
export function digitsOf(text: string): string {
  return onlyDigits(text).slice(0, CODE_LENGTH)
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
