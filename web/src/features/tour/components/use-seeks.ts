import { useEffect, useState } from 'react'
import type { MediaFile } from '@/lib/media-file'
import { pause } from '@/lib/pause'
import { readStarts } from '../api/tour'
import { type Start, startOf } from '../core/seeks'

interface Measured {
  /** When it began, and the ms until the element had its picture. */
  at: number
  took: number
  second: number
  start?: Start
}

const SHOWN = 4

/** Returns the last seeks of an element, the latest last. */
export function useSeeks(media: HTMLMediaElement, { id, file_size }: MediaFile): Measured[] {
  const [seeks, setSeeks] = useState<Measured[]>([])
  useEffect(() => {
    const left = new AbortController()
    const { signal } = left
    let at: number | undefined
    const finish = async (at: number, took: number) => {
      const { currentTime: second, duration } = media
      const starts = await readStarts(id, signal)
      const start = startOf(
        { part: second / duration, ago: performance.now() - at },
        file_size,
        starts,
      )
      setSeeks((earlier) => [...earlier, { at, took, second, start }].slice(-SHOWN))
    }
    media.addEventListener('seeking', ({ timeStamp }) => (at = timeStamp), { signal })
    media.addEventListener(
      'seeked',
      ({ timeStamp }) => {
        if (at !== undefined) finish(at, timeStamp - at).catch(() => undefined) // it is left out
        at = undefined
      },
      { signal },
    )
    return () => left.abort()
  }, [media, id, file_size])
  return seeks
}

/** Returns when the element has played for so many seconds from now. */
export async function afterPlaying(
  media: HTMLMediaElement,
  seconds: number,
  signal: AbortSignal,
): Promise<void> {
  for (let [played, last] = [0, media.currentTime]; played < seconds; last = media.currentTime) {
    await pause(50, signal)
    played += Math.min(0.25, Math.max(0, media.currentTime - last)) // a jump is no playing
  }
}
