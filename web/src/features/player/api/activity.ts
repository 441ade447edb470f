import { ApiError, isForbidden } from '@/lib/api-error'
import { nodes } from '@/lib/nodes'
import { ask, search } from '@/lib/request'
import type { Activity } from '../core/activity'

const ANSWERED_WITHIN = 10_000

/**
 * Reports what a player does, and calls `onDenied` with the node's reason if the viewer has lost the file.
 * The report of a stop also works while the page closes.
 */
export function reportActivity(
  id: number,
  ticket: string | undefined,
  state: Activity,
  onDenied: (failure: unknown) => void,
): void {
  const path = `/api/files/${id}/playing${search({ ticket, state })}`
  if (state === 'stopped') navigator.sendBeacon(nodes.here + path)
  else
    ask(path, { method: 'POST' }, { within: ANSWERED_WITHIN }).catch((failure: unknown) => {
      if (isDenial(failure)) onDenied(failure)
    })
}

/** A proxy's own 404 says nothing about the file. */
const isDenial = (failure: unknown) =>
  isForbidden(failure) || (failure instanceof ApiError && failure.code === 'not_found')
