import type { Schemas } from '@/lib/api.gen'

export type Chapter = Schemas['Chapter']

/** Returns the place of the chapter that a time is in; -1 = it is before the first one. */
export function chapterAt(chapters: Chapter[], time: number): number {
  // A seek may land a little before the time that was asked for.
  return chapters.filter(({ start }) => start <= time + 0.25).length - 1
}

const NAMES = {
  intro:
    /^(intro|opening|op|vorspann|générique)( ?\d| credits| song| theme| titles)?$|^(main titles?|title sequence)$/i,
  credits:
    /^((end|ending|closing) )?(credits|titles)$|^(ending|outro|ed|abspann)( ?\d| song| theme)?$/i,
}

/** Says by its name whether the present chapter is one that people skip, and where it ends. */
export function skippable(chapters: Chapter[], time: number, duration: number) {
  const at = chapterAt(chapters, time)
  const title = chapters[at]?.title ?? ''
  const kind = (['intro', 'credits'] as const).find((one) => NAMES[one].test(title))
  return kind && { kind, end: chapters[at + 1]?.start ?? duration }
}
