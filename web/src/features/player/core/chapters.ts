import { type Chapter, chapterAt } from '@/lib/chapters'
import type { Playback } from './playback'

/** Reports whether a player has reached the next chapter by playing, and not by a seek. */
export function playsIntoChapter(chapters: Chapter[], before: Playback, now: Playback): boolean {
  return (
    now.from === before.from && chapterAt(chapters, now.time) > chapterAt(chapters, before.time)
  )
}
