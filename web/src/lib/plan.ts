import { abilities } from './abilities'
import type { Schemas } from './api.gen'
import { call } from './http'
import type { MediaFile } from './media-file'
import { preferences } from './preferences'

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

/** In ms. A plan waits no longer for a choice before it. */
const SAVED_WITHIN = 10_000

let saving: Promise<unknown> | undefined

/**
 * Lets the node remember tracks or a delay for the viewer. Choices are sent in their order, unless
 * the page is `closing` and cannot wait.
 */
export function chooseTracks(
  { id }: MediaFile,
  body: Schemas['ChooseTracks'],
  { viewer = preferences.get().viewer, closing = false } = {},
): Promise<void> {
  const send = async () => {
    const input = { path: { id }, body, keepalive: true, within: SAVED_WITHIN }
    if (viewer === preferences.get().viewer) await call('PATCH /api/files/{id}/tracks', input)
  }
  const sent = closing || !saving ? send() : saving.then(send)
  saving = sent.catch(() => undefined)
  return sent
}

/** Returns a plan that has all choices so far. */
export async function readPlan(
  file: Pick<MediaFile, 'id'> & Partial<MediaFile>,
  wish: Wish,
  signal: AbortSignal,
): Promise<Plan> {
  await saving
  const can = abilities((file.media?.channels ?? Infinity) > 2)
  const input = { path: { id: file.id }, query: { can, ...wish }, signal }
  return call('GET /api/files/{id}/playback-plan', input)
}

/** Reports whether a node converts the film for this device if that is needed. */
export function converts(plan: Plan | undefined): boolean {
  return plan?.steps.some(({ version }) => version !== null) ?? false
}
