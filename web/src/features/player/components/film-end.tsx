import { Play, RotateCcw } from 'lucide-react'
import { useEffect, useRef, useState } from 'react'
import { Button } from '@/components/ui/button'
import { KindIcon } from '@/components/ui/kind-icon'
import { Buttons } from '@/components/ui/page'
import { Poster } from '@/components/ui/poster'
import { focusables } from '@/lib/focus'
import { useStore } from '@/lib/store'
import { commonTexts } from '@/lib/texts/common'
import { playerTexts as texts } from '@/lib/texts/player'
import { player } from '../engine/player'
import styles from './film-end.module.css'
import { useCountdown } from './use-countdown'

/** What follows a film: the next episode after a countdown, or the way back. */
export function FilmEnd({ onLeave }: { onLeave: () => void }) {
  const { next } = useStore(player.film)
  const [cancelled, setCancelled] = useState(false)
  const counting = next !== undefined && !cancelled
  const left = useCountdown(counting)
  const ref = useRef<HTMLElement>(null)
  useEffect(() => {
    if (ref.current) focusables(ref.current)[0]?.focus()
  }, [next, cancelled])

  return (
    <section
      ref={ref}
      className={styles.end}
      aria-label={next ? texts.nextEpisode : texts.finished}
    >
      {next && (
        <div className={styles.poster}>
          <Poster
            src={next.thumbnail_url}
            placeholder={next.placeholder}
            seed={next.id}
            icon={<KindIcon kind="video" size={40} />}
            sizes="360px"
          />
        </div>
      )}
      <h2>
        <bdi>{next?.label ?? texts.finished}</bdi>
      </h2>
      {next && <p role="timer">{counting ? texts.startsIn(left) : texts.nextEpisode}</p>}
      <Buttons>
        {next && (
          <Button look="primary" onClick={() => player.next()}>
            <Play size={18} fill="currentColor" aria-hidden="true" />
            <span>{texts.playNow}</span>
          </Button>
        )}
        {counting ? (
          <Button onClick={() => setCancelled(true)}>{commonTexts.cancel}</Button>
        ) : (
          <Button look={next ? 'quiet' : 'primary'} onClick={onLeave}>
            {texts.done}
          </Button>
        )}
        {!next && (
          <Button onClick={() => player.toggle()}>
            <RotateCcw size={18} aria-hidden="true" />
            <span>{texts.watchAgain}</span>
          </Button>
        )}
      </Buttons>
    </section>
  )
}
