import { send } from '@/lib/request'
import { untilConfirmed } from '../core/typed-code'

/** Logs in with a code from the bot, when the user confirms that in the chat. */
export function typeCode(code: string, signal: AbortSignal) {
  return untilConfirmed(
    () => send('POST /api/auth/code', { body: { code }, signal, within: 40_000 }),
    () => performance.now(),
  )
}
