import {
  Gauge,
  GalleryVerticalEnd,
  Maximize,
  Pause,
  Play,
  Repeat,
  Repeat1,
  RotateCcw,
  RotateCw,
  Shuffle,
  SkipBack,
  SkipForward,
  Volume1,
  Volume2,
  VolumeX,
} from 'lucide-react'
import type { ComponentProps, CSSProperties, Ref } from 'react'
import { IconButton } from '@/components/ui/button'
import { Menu } from '@/components/ui/menu'
import { ignoreRestOfDoubleClick } from '@/lib/double-click'
import { formatTime } from '@/lib/format'
import { isBook } from '@/lib/media-file'
import { converts } from '@/lib/plan'
import { useTvLayout } from '@/lib/preferences'
import { useStore } from '@/lib/store'
import { keyTexts, playerTexts as texts } from '@/lib/texts/player'
import { isEpisode, labelOfNext } from '../core/episodes'
import { type Command, speeds } from '../core/keymap'
import { dependsOnCache } from '../core/playback'
import { nextRepeat, placeAfter, toggleShuffle } from '../core/queue'
import { type Loaded, player } from '../engine/player'
import { AudioChapterMenu, SleepMenu } from './audio-menus'
import { setSpeed } from './commands'
import styles from './controls.module.css'
import { FilmMenus, MoreMenu } from './menus'
import { SeekBar } from './seek-bar'

interface ControlsProps {
  loaded: Loaded
  playButton: Ref<HTMLButtonElement>
  /** The second that a held key has reached. */
  aim?: number
  onCommand: (command: Command) => void
  onSubtitleSettings: () => void
}

/**
 * The controls under a film or a song. Left and Right seek in the upper row, and move the focus in the
 * lower one. The volume is last, because its slider needs these keys too.
 */
export function Controls({
  loaded,
  playButton,
  aim,
  onCommand,
  onSubtitleSettings,
}: ControlsProps) {
  const state = useStore(player.state)
  const { tracks, plan } = useStore(player.film)
  const chapters = useStore(player.chapters)
  const tv = useTvLayout()
  const { media, film, file } = loaded
  const jumpClass = isBook(file) ? undefined : styles.notByTouch
  return (
    <div className={styles.controls} data-covers dir="ltr" role="group" aria-label={texts.controls}>
      <div className={styles.row} data-arrows-seek>
        <PlayButton
          ref={playButton}
          data-first-focus
          aria-keyshortcuts="k Space"
          className={styles.main}
        />
        <SeekBar
          {...state}
          supply={dependsOnCache(state) ? state.supply : undefined}
          aim={aim}
          previews={converts(plan) ? film?.previews : undefined}
          chapters={tracks?.chapters ?? chapters}
          onSeek={(to) => player.seekNear(to)}
        />
      </div>
      <div className={styles.lower} data-audio={!film}>
        {!film && <PreviousButton />}
        <IconButton
          className={jumpClass}
          label={texts.skipBack(10)}
          aria-keyshortcuts="j"
          onClick={() => player.skip(-10)}
        >
          <RotateCcw size={21} />
        </IconButton>
        <IconButton
          className={jumpClass}
          label={texts.skipForward(10)}
          aria-keyshortcuts="l"
          onClick={() => player.skip(10)}
        >
          <RotateCw size={21} />
        </IconButton>
        <NextButton />
        {isEpisode(loaded.file) && (
          <IconButton
            label={keyTexts.episodes}
            aria-keyshortcuts="e"
            aria-haspopup="dialog"
            onClick={() => onCommand({ do: 'episodes' })}
          >
            <GalleryVerticalEnd size={21} />
          </IconButton>
        )}
        <p className={styles.time}>
          <span>{formatTime(state.time)}</span>
          <span className={styles.total}> / {formatTime(state.duration)}</span>
        </p>
        {film ? (
          <FilmMenus film={film} onSubtitleSettings={onSubtitleSettings} />
        ) : (
          <>
            <QueueButtons />
            <AudioChapterMenu file={file} />
            <SleepMenu file={file} />
          </>
        )}
        <Menu
          label={texts.speedMenu(state.speed)}
          items={speeds.map((speed) => ({
            label: texts.speed(speed),
            checked: speed === state.speed,
            onSelect: () => setSpeed(media, speed),
          }))}
        >
          {state.speed === 1 ? (
            <Gauge size={21} />
          ) : (
            <span className={styles.speed}>{texts.speed(state.speed)}</span>
          )}
        </Menu>
        <MoreMenu loaded={loaded} onCommand={onCommand} />
        {film && !tv && (
          <IconButton
            label={texts.fullScreen}
            aria-keyshortcuts="f"
            onClick={() => onCommand({ do: 'fullscreen' })}
          >
            <Maximize size={21} />
          </IconButton>
        )}
        {!tv && <Volume media={media} />}
      </div>
    </div>
  )
}

export function PlayButton(props: ComponentProps<'button'>) {
  const { playing, step } = useStore(player.state)
  const Icon = playing && step !== 'failed' ? Pause : Play
  return (
    <IconButton
      {...props}
      label={Icon === Pause ? texts.pause : texts.play}
      onClick={() => player.toggle()}
    >
      <Icon size={26} fill="currentColor" strokeWidth={0} />
    </IconButton>
  )
}

export function PreviousButton() {
  return (
    <IconButton label={texts.previous} onClick={() => player.previous()}>
      <SkipBack size={21} />
    </IconButton>
  )
}

/** It is missing if nothing follows, unless it `stays` to keep the focus and the places of its neighbours. */
export function NextButton({ stays = false }: { stays?: boolean }) {
  const { next, listed } = useStore(player.film)
  const queue = useStore(player.queue)
  const file = useStore(player.current)?.file
  const hasChapter = useStore(player.chapters).length > 0 && player.chapterStart(1) !== undefined
  const hasAudio = hasChapter || placeAfter(queue, 1) !== undefined
  const isLast = next === undefined && !hasAudio && !queue.rest?.length
  if (isLast && !stays) return null
  const inAudio = isBook(queue.songs[queue.at]?.file) ? texts.nextChapter : texts.nextSong
  const named = isLast ? file : next
  const inFilm = named ? labelOfNext(named, listed) : texts.nextInList
  return (
    <IconButton
      label={hasAudio || (isLast && queue.songs.length > 0) ? inAudio : inFilm}
      aria-disabled={isLast}
      onClick={(event) => {
        // A double click must not leave out an episode.
        if (hasAudio || event.detail < 2) player.next()
        // After the last film of a list has begun, Pause takes the place of this button.
        if (placeAfter(player.queue.get(), 1) === undefined && !hasChapter)
          ignoreRestOfDoubleClick(event)
      }}
    >
      <SkipForward size={21} />
    </IconButton>
  )
}

/** A book has them only to switch them off, after it was added to a queue of songs. */
function QueueButtons() {
  const { songs, at, unshuffled, repeat } = useStore(player.queue)
  if (isBook(songs[at]?.file) && !unshuffled && repeat === 'off') return null
  const Icon = repeat === 'one' ? Repeat1 : Repeat
  return (
    <>
      <IconButton
        label={texts.shuffle}
        aria-pressed={unshuffled !== undefined}
        data-on={unshuffled !== undefined}
        onClick={() => player.changeQueue((queue) => toggleShuffle(queue, Math.random))}
      >
        <Shuffle size={21} />
      </IconButton>
      <IconButton
        label={texts.repeat[repeat]}
        data-on={repeat !== 'off'}
        onClick={() => player.changeQueue(nextRepeat)}
      >
        <Icon size={21} />
      </IconButton>
    </>
  )
}

function Volume({ media }: { media: HTMLMediaElement }) {
  const { volume, muted } = useStore(player.state)
  const loud = muted ? 0 : volume
  const Icon = loud === 0 ? VolumeX : loud < 0.5 ? Volume1 : Volume2
  return (
    <div className={styles.volume}>
      <IconButton
        label={muted ? texts.unmute : texts.mute}
        aria-keyshortcuts="m"
        onClick={() => Object.assign(media, { muted: !media.muted })}
      >
        <Icon size={21} />
      </IconButton>
      <input
        type="range"
        className={styles.slider}
        style={{ '--played': `${loud * 100}%` } as CSSProperties}
        aria-label={texts.volume}
        aria-valuetext={texts.percent(Math.round(loud * 100))}
        min={0}
        max={1}
        step={0.05}
        value={loud}
        onKeyDown={(event) => {
          // Down would turn the sound down when there is no control below.
          if (event.key === 'ArrowDown') event.preventDefault()
        }}
        onChange={({ target }) =>
          Object.assign(media, { volume: Number(target.value), muted: Number(target.value) === 0 })
        }
      />
    </div>
  )
}
