import { Link, useNavigate } from '@tanstack/react-router'
import { X } from 'lucide-react'
import { useEffect, useRef } from 'react'
import { IconButton } from '@/components/ui/button'
import { SongCover } from '@/components/ui/song'
import { paths } from '@/config/paths'
import { chapterAt } from '@/lib/chapters'
import { ignoreRestOfDoubleClick } from '@/lib/double-click'
import { formatTime } from '@/lib/format'
import { joinFacts } from '@/lib/language/lists'
import { titleOf } from '@/lib/media-file'
import { useStore } from '@/lib/store'
import { playerTexts as texts } from '@/lib/texts/player'
import { progressSaved } from '../api/save-progress'
import { countdownTo, headingOf, isEpisode, isLaterPart } from '../core/episodes'
import { causeOf, whyGone } from '../core/recovery'
import { unattended } from '../engine/attention'
import { loadKeptQueue } from '../engine/opening'
import { type Loaded, player } from '../engine/player'
import { NextButton, PlayButton, PreviousButton } from '../skin/controls'
import styles from './mini-player.module.css'
import { Picture } from './picture'
import { useCountdown } from './use-countdown'
import { useKeptQueue } from './use-kept-queue'

/** The bar at the bottom of the library while something plays. A film has a small picture above it. */
export function MiniPlayer() {
  const loaded = useStore(player.current)
  const navigate = useNavigate()
  // An earlier page may have left places unsent.
  useEffect(() => void progressSaved(), [])
  const restored = useKeptQueue().isSuccess
  const taken = useStore(player.kept.taken)
  useEffect(() => {
    if (restored && !player.current.get()) loadKeptQueue('paused')
  }, [restored, loaded, taken])
  const hadSong = useRef(false)
  // A film that follows a song gets the whole screen.
  useEffect(() => {
    if (loaded?.film && hadSong.current)
      void navigate({ to: paths.watch, params: { fileId: loaded.file.id } })
    hadSong.current = loaded !== undefined && !loaded.film
  }, [loaded, navigate])
  return loaded && <Bar loaded={loaded} />
}

function Bar({ loaded: { file, media, film } }: { loaded: Loaded }) {
  const { time, duration, ended, trouble, failure, why } = useStore(player.state)
  const { next, listed } = useStore(player.film)
  const left = useCountdown(ended || !film)
  const chapters = useStore(player.chapters)
  useEffect(() => {
    const { dataset } = document.documentElement
    dataset.miniPlayer = ''
    return () => {
      delete dataset.miniPlayer
    }
  }, [])

  function state(): string {
    if (next && left !== undefined) return countdownTo(next, left, listed)
    if (trouble) return whyGone({ trouble, failure }) ?? texts.trouble[trouble].title
    if (why !== undefined) return causeOf(why)
    if (ended && next && unattended.get()) return texts.stillWatching
    if (!film && next) return texts.upNext(headingOf(next))
    return joinFacts([file.song?.artist, `${formatTime(time)} / ${formatTime(duration)}`])
  }

  const link = { to: paths.watch, params: { fileId: file.id }, state: { opened: true } }
  return (
    <section
      className={styles.bar}
      aria-label={texts.nowPlaying}
      data-region="overlay"
      data-player-bar
    >
      <div
        className={styles.played}
        style={{ width: `${duration > 0 ? (100 * time) / duration : 0}%` }}
      />
      <Link
        {...link}
        className={film ? styles.film : styles.cover}
        tabIndex={-1}
        aria-hidden
        data-no-arrows
      >
        {film ? <Picture media={media} /> : <SongCover file={file} size={20} />}
      </Link>
      <Link {...link} className={styles.name} title={texts.openPlayer}>
        <bdi>{chapters[chapterAt(chapters, time)]?.title ?? titleOf(file)}</bdi>
        <span>{state()}</span>
      </Link>
      <div className={styles.buttons} dir="ltr">
        {!film && <PreviousButton />}
        <PlayButton />
        <NextButton stays={!film || isEpisode(file) || isLaterPart(file) || listed} />
        <IconButton
          label={texts.stop}
          // After a film, the second click would delete the queue that has returned.
          onClickCapture={ignoreRestOfDoubleClick}
          onClick={() => player.close()}
        >
          <X size={20} />
        </IconButton>
      </div>
    </section>
  )
}
