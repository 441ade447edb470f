import type { Schemas } from '@/lib/api.gen'
import { call } from '@/lib/http'
import { persist } from './persist'

export type PlaybackSettings = Omit<Schemas['PlaybackSettings'], 'can_change_autoplay'>

/** Returns what the player may do by itself for this profile. If that cannot be read, it does nothing by itself. */
export function readPlaybackSettings(signal: AbortSignal): Promise<PlaybackSettings> {
  return persist(() => call('GET /api/playback-settings', { signal }), signal).catch(() => ({
    autoplay: false,
    skip_intros: false,
  }))
}
