import { useEffect, useMemo, useState } from 'react'
import type { Entry } from '../../core/item'
import { cardsToDraw } from '../../core/layout'

/**
 * Returns the keys of the cards to draw at these places. A new list draws all at once. Later cards
 * come a few in each frame, because a window full of new ones would make the scrolling stall.
 */
export function useDrawnCards(
  entries: (Entry | undefined)[],
  places: number[],
): ReadonlySet<string> {
  const loaded = useMemo(() => places.flatMap((i) => entries[i]?.key ?? []), [entries, places])
  const [drawn, setDrawn] = useState<ReadonlySet<string>>(() => new Set(loaded))
  useEffect(() => {
    const frame = requestAnimationFrame(() => setDrawn(cardsToDraw(loaded, drawn)))
    return () => cancelAnimationFrame(frame)
  }, [loaded, drawn])
  return drawn
}
