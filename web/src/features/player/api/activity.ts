import { ApiError, isForbidden } from '@/lib/api-error'
import { nodes } from '@/lib/nodes'
import { ask, search } from '@/lib/request'
import type { Activity } from '../core/activity'
import type { PlaybackEvent } from '../core/playback'
import { heldFor } from '../core/recovery'

const ANSWERED_WITHIN = 10_000

/**
 * Reports what a player does. Returns an event if the node holds a request of it, or if the viewer has lost the file.
 * The report of a stop also works while the page closes.
 */
export async function reportActivity(
  id: number,
  ticket: string | undefined,
  state: Activity,
): Promise<PlaybackEvent | undefined> {
  const path = `/api/files/${id}/playing${search({ ticket, state })}`
  if (state === 'stopped') {
    navigator.sendBeacon(nodes.here + path)
    return undefined
  }
  try {
    const { headers } = await ask(path, { method: 'POST' }, { within: ANSWERED_WITHIN })
    const cause = headers.get('Held-For')
    return cause === null ? undefined : { type: 'held', why: heldFor(cause) }
  } catch (failure) {
    return isDenial(failure) ? { type: 'denied', failure } : undefined
  }
}

/** A proxy's own 404 says nothing about the file. */
const isDenial = (failure: unknown) =>
  isForbidden(failure) || (failure instanceof ApiError && failure.code === 'not_found')
