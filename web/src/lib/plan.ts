import { abilities } from './abilities'
import type { Schemas } from './api.gen'
import { call } from './http'
import type { MediaFile } from './media-file'

/** What a film contains, and the ways to play it on this device, the cheapest first. */
export type Plan = Schemas['PlaybackPlan']

/** What a person has chosen. The server chooses the rest. */
export interface Wish {
  audio?: number
  /** -1 = none of the tracks inside the film. */
  subtitle?: number
  /** The height of one of the plan's qualities. */
  quality?: number
}

export function readPlan(
  file: Pick<MediaFile, 'id'> & Partial<MediaFile>,
  wish: Wish,
  signal: AbortSignal,
): Promise<Plan> {
  const can = abilities((file.media?.channels ?? Infinity) > 2)
  const input = { path: { id: file.id }, query: { can, ...wish }, signal }
  return call('GET /api/files/{id}/playback-plan', input)
}

/** Reports whether a node converts the film for this device if that is needed. */
export function converts(plan: Plan | undefined): boolean {
  return plan?.steps.some(({ version }) => version !== null) ?? false
}
