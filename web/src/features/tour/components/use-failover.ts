import { useQueryClient } from '@tanstack/react-query'
import { useEffect, useEffectEvent, useState } from 'react'
import { toastError } from '@/components/ui/toast'
import { pause } from '@/lib/pause'
import { nameOfNode } from '../api/node-choice'
import { killFollower } from '../api/tour'
import { StandMeter } from '../core/stand'
import { afterPlaying } from './use-seeks'

interface Failover {
  /** The film does not come from the follower, so killing that would show nothing. */
  elsewhere?: true
  killed?: true
  /** The node that sends the film now, and the ms for which the picture stood. */
  moved?: { node: string; stood: number }
}

const SECONDS_BEFORE = 4
const SECONDS_AFTER = 2
/** In seconds. Without it, the browser would play from its buffer for up to a minute. */
const JUMP = 600

/** Kills the follower at a URL after it has sent the film for a while, and measures what follows. */
export function useFailover(
  media: HTMLMediaElement,
  url: string,
  onSeek: (second: number) => void,
): Failover {
  const [state, setState] = useState<Failover>({})
  const client = useQueryClient()
  const run = useEffectEvent(async (signal: AbortSignal, show: (state: Failover) => void) => {
    await afterPlaying(media, SECONDS_BEFORE, signal)
    const isFromFollower = () => media.currentSrc.startsWith(`${url}/`)
    if (!isFromFollower()) {
      show({ elsewhere: true })
      return
    }
    const meter = new StandMeter(media.currentTime, performance.now())
    const timer = setInterval(() => meter.note(media.currentTime, performance.now()), 20)
    try {
      await killFollower(client)
      show({ killed: true })
      await afterPlaying(media, SECONDS_AFTER, signal)
      onSeek(media.currentTime + JUMP)
      while (isFromFollower()) await pause(50, signal)
      await afterPlaying(media, 1, signal)
    } finally {
      clearInterval(timer)
    }
    show({ killed: true, moved: { node: await nameOfNode(signal), stood: meter.longest } })
  })
  useEffect(() => {
    const left = new AbortController()
    run(left.signal, setState).catch((error: unknown) => left.signal.aborted || toastError(error))
    return () => left.abort()
  }, [])
  return state
}
