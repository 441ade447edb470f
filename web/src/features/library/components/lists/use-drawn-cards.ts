import { useEffect, useMemo, useState } from 'react'
import type { Entry } from '../../core/item'
import { cardsToDraw } from '../../core/layout'

/** A new list needs so many frames to get its width, its scroll position and its cached pages. */
const OPENING_FRAMES = 3

/**
 * Returns the keys of the cards to draw at these places. A new list draws all at once. Later cards
 * come a few in each frame, because a window full of new ones would make the scrolling stall.
 */
export function useDrawnCards(
  entries: (Entry | undefined)[],
  places: number[],
): ReadonlySet<string> {
  const loaded = useMemo(() => places.flatMap((i) => entries[i]?.key ?? []), [entries, places])
  const [drawn, setDrawn] = useState<ReadonlySet<string>>(() => new Set())
  const [frames, setFrames] = useState(0)
  const opening = frames < OPENING_FRAMES
  useEffect(() => {
    const frame = requestAnimationFrame(() => {
      setDrawn(opening ? new Set(loaded) : cardsToDraw(loaded, drawn))
      if (opening) setFrames((count) => count + 1)
    })
    return () => cancelAnimationFrame(frame)
  }, [loaded, drawn, opening])
  return opening ? new Set(loaded) : drawn
}
