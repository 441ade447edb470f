import { type PointerEvent, useEffect, useRef, useState } from 'react'

/** A tap that follows another one within so many ms skips. */
const DOUBLE_TAP = 350
const SKIP = 10

/** Returns where a press is: -1 in the left third of the window, 1 in the right one, 0 in the middle. */
export function sideOf({ clientX }: { clientX: number }): number {
  return Math.min(1, Math.floor((3 * clientX) / innerWidth) - 1)
}

/** Lets a double tap at a side skip back or forward. `skipped` adds up a series of taps, for a moment. */
export function useTaps(onSkip: (seconds: number) => void) {
  const last = useRef({ side: 0, at: -Infinity })
  const [skipped, setSkipped] = useState(0)
  useEffect(() => {
    const timer = setTimeout(setSkipped, 800, 0)
    return () => clearTimeout(timer)
  }, [skipped])

  function onPointerDown(event: PointerEvent) {
    if (event.pointerType !== 'touch') return
    const [before, side] = [last.current, sideOf(event)]
    last.current = { side, at: event.timeStamp }
    if (side === 0 || side !== before.side || event.timeStamp - before.at > DOUBLE_TAP) return
    onSkip(side * SKIP)
    setSkipped((sum) => (sum * side > 0 ? sum : 0) + side * SKIP)
  }
  return { skipped, onPointerDown }
}
