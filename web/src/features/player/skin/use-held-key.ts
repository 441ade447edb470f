import { useEffect, useEffectEvent, useState } from 'react'
import { type HeldKey, repeated } from '../core/held-key'
import { player } from '../engine/player'

/** In ms: some remote controls never say that a key was released. */
const RELEASED_AFTER = 1_000

/** Returns the second that a held key has reached, and the function for each of its repetitions. */
export function useHeldKey(): [aim: number | undefined, repeat: (direction: number) => void] {
  const [held, setHeld] = useState<HeldKey>()
  const release = useEffectEvent(() => {
    if (held) player.seekNear(held.aim)
    setHeld(undefined)
  })
  useEffect(() => {
    if (held === undefined) return
    const listener = () => release()
    const timer = setTimeout(listener, RELEASED_AFTER)
    document.addEventListener('keyup', listener)
    return () => {
      clearTimeout(timer)
      document.removeEventListener('keyup', listener)
    }
  }, [held])

  const repeat = (direction: number) => {
    const { time, duration } = player.state.get()
    const [first, now] = [{ aim: time, steps: 0, at: -Infinity }, performance.now()]
    if (duration > 0) setHeld((key) => repeated(key ?? first, direction, now, duration))
  }
  return [held?.aim, repeat]
}
