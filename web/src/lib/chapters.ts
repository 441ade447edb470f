import type { Schemas } from './api.gen'

export type Chapter = Schemas['Chapter']

/** Returns the place of the chapter that a time is in; -1 = it is before the first one. */
export function chapterAt(chapters: Chapter[], time: number): number {
  // A seek may land a little before the time that was asked for.
  return chapters.filter(({ start }) => start <= time + 0.25).length - 1
}
