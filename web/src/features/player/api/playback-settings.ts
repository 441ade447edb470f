import type { Schemas } from '@/lib/api.gen'
import { isTransient } from '@/lib/api-error'
import { call } from '@/lib/http'
import { persist } from './persist'

export type PlaybackSettings = Omit<Schemas['PlaybackSettings'], 'can_change_autoplay'>

/** Returns what the player may do by itself for this profile. It never fails. */
export function readPlaybackSettings(signal: AbortSignal): Promise<PlaybackSettings> {
  return persist(() => call('GET /api/playback-settings', { signal }), signal).catch(
    // An older leader refuses the request, and has autoplay for everybody.
    (error: unknown) => ({ autoplay: !signal.aborted && !isTransient(error), skip_intros: false }),
  )
}
