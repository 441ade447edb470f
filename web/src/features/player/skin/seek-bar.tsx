import {
  type CSSProperties,
  type PointerEvent,
  useEffect,
  useEffectEvent,
  useRef,
  useState,
} from 'react'
import { type Chapter, chapterAt } from '@/lib/chapters'
import { formatTime, spokenTime } from '@/lib/format'
import { playerTexts } from '@/lib/texts/player'
import type { Previews } from '../api/previews'
import { bytesIn, stretchesOf, type Supply } from '../core/supply'
import { Preview } from './preview'
import styles from './seek-bar.module.css'

interface SeekBarProps {
  time: number
  duration: number
  buffered: number
  supply?: Supply
  chapters?: Chapter[]
  /** The second that a held key has reached. */
  aim?: number
  previews?: Previews
  onSeek: (time: number) => void
}

/** Where we are in the film. A drag shows the time and seeks when it ends, so that it costs one request. */
export function SeekBar(props: SeekBarProps) {
  const { time, duration, buffered, supply, chapters = [], aim, previews, onSeek } = props
  const ref = useRef<HTMLInputElement>(null)
  const [dragged, setDragged] = useState<number>()
  const [hover, setHover] = useState<number>()
  const shown = dragged ?? aim ?? Math.min(time, duration)
  const pointed = dragged ?? aim ?? hover

  const commit = useEffectEvent((value: number) => {
    setDragged(undefined)
    onSeek(value)
  })
  useEffect(() => {
    const input = ref.current
    // React's onChange comes with each movement; the element's own change comes at the end.
    const changed = () => {
      if (input) commit(Number(input.value))
    }
    input?.addEventListener('change', changed)
    return () => input?.removeEventListener('change', changed)
  }, [])

  // A drag that ends where it began fires no change; where there is one, it comes first.
  const released = () => setTimeout(() => setDragged(undefined))

  const part = (value: number) => (duration > 0 ? (value / duration) * 100 : 0)
  const bars = {
    '--played': `${part(shown)}%`,
    '--buffered': `${part(Math.max(buffered, shown))}%`,
    '--hover': `${part(pointed ?? 0)}%`,
  } as CSSProperties
  return (
    <div
      className={styles.bar}
      style={bars}
      data-no-arrows
      onPointerMove={(event) => setHover(timeUnder(event, duration))}
      onPointerLeave={() => setHover(undefined)}
    >
      <input
        ref={ref}
        type="range"
        className={styles.input}
        aria-label={playerTexts.seek}
        aria-valuetext={playerTexts.position(spokenTime(shown), spokenTime(duration))}
        min={0}
        max={duration || 1}
        step="any"
        value={shown}
        disabled={duration === 0}
        onChange={(event) => setDragged(Number(event.target.value))}
        onPointerUp={released}
        onPointerCancel={released}
        onBlur={released}
      />
      {supply && supply.ranges.length > 0 && <CachedStretches supply={supply} />}
      {chapters.map(
        ({ start }, i) =>
          start > 0 &&
          start < duration && (
            <span key={i} className={styles.tick} style={{ left: `${part(start)}%` }} />
          ),
      )}
      {pointed !== undefined && duration > 0 && (
        <output className={styles.hover} aria-hidden="true">
          {previews && <Preview previews={previews} time={pointed} duration={duration} />}
          {[formatTime(pointed), chapters[chapterAt(chapters, pointed)]?.title]
            .filter(Boolean)
            .join(' · ')}
        </output>
      )}
    </div>
  )
}

/** Marks what is at home. The marks are placed by bytes, so their times are estimates. */
function CachedStretches({ supply }: { supply: Supply }) {
  const percent = Math.floor((100 * bytesIn(supply.ranges)) / supply.size)
  return (
    <div role="img" aria-label={playerTexts.atHome(percent)}>
      {stretchesOf(supply).map(({ start, end }) => (
        <span
          key={start}
          className={styles.cached}
          style={{ left: `${100 * start}%`, width: `${100 * (end - start)}%` }}
        />
      ))}
    </div>
  )
}

function timeUnder(event: PointerEvent<HTMLElement>, duration: number): number {
  const box = event.currentTarget.getBoundingClientRect()
  return Math.min(1, Math.max(0, (event.clientX - box.left) / box.width)) * duration
}
