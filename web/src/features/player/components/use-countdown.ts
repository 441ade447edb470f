import { useEffect, useState } from 'react'
import { player } from '../engine/player'

const SECONDS = 10

/** Counts down while `on`, and then plays the next episode. Returns the seconds that are left. */
export function useCountdown(on: boolean): number {
  const [left, setLeft] = useState(SECONDS)
  useEffect(() => {
    if (!on) return
    // A hidden tab gets fewer ticks, so the clock counts.
    const end = performance.now() + SECONDS * 1_000
    const timer = setInterval(() => {
      const seconds = Math.ceil((end - performance.now()) / 1_000)
      if (seconds > 0) setLeft(seconds)
      else {
        clearInterval(timer)
        player.next()
      }
    }, 250)
    return () => {
      clearInterval(timer)
      setLeft(SECONDS)
    }
  }, [on])
  return left
}
