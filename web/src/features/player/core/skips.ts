import type { Schemas } from '@/lib/api.gen'

/** An intro or credits, in seconds. */
export type Skip = Schemas['Skip']

/** A seek may land so many seconds before its target. */
const SEEK_ERROR = 0.25
/** The last second of an intro is not worth a button or a seek. */
const TOO_SHORT = 1
/** With more seconds after the credits, a scene follows them. */
const SHORTEST_SCENE = 3
/** With more seconds after the credits, the file has a further episode. */
const LONGEST_SCENE = 300

/** Returns the intro or the credits that play at a time. */
export function skipAt(skips: Skip[], time: number): Skip | undefined {
  return skips.find(({ start, end }) => start - SEEK_ERROR <= time && time < end - TOO_SHORT)
}

/** Returns the intro that plays at a time, unless the viewer has been past it and has come back. */
export function newIntroAt(skips: Skip[], time: number, furthest: number): Skip | undefined {
  const skip = skipAt(skips, time)
  return skip?.kind === 'intro' && furthest < skip.end - TOO_SHORT ? skip : undefined
}

/** Reports whether the closing credits have begun. At most a scene is left then. */
export function isClosing(skips: Skip[], time: number, duration: number): boolean {
  return skips.some(
    ({ kind, start, end }) =>
      kind === 'credits' && start - SEEK_ERROR <= time && duration - end <= LONGEST_SCENE,
  )
}

export const hasSceneAfter = ({ end }: Skip, duration: number) => duration - end > SHORTEST_SCENE
