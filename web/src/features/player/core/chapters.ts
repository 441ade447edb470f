import type { Schemas } from '@/lib/api.gen'
import type { Playback } from './playback'

export type Chapter = Schemas['Chapter']

/** Returns the place of the chapter that a time is in; -1 = it is before the first one. */
export function chapterAt(chapters: Chapter[], time: number): number {
  // A seek may land a little before the time that was asked for.
  return chapters.filter(({ start }) => start <= time + 0.25).length - 1
}

/** Reports whether a player has reached the next chapter by playing, and not by a seek. */
export function playsIntoChapter(chapters: Chapter[], before: Playback, now: Playback): boolean {
  return (
    now.from === before.from && chapterAt(chapters, now.time) > chapterAt(chapters, before.time)
  )
}
