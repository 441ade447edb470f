import {
  Gauge,
  Maximize,
  Pause,
  Play,
  RotateCcw,
  RotateCw,
  Volume1,
  Volume2,
  VolumeX,
} from 'lucide-react'
import type { CSSProperties, Ref } from 'react'
import { IconButton } from '@/components/ui/button'
import { Menu } from '@/components/ui/menu'
import { formatTime } from '@/lib/format'
import { playerTexts } from '@/lib/texts/player'
import { type Command, speeds } from '../core/keymap'
import type { Playback } from '../core/playback'
import styles from './controls.module.css'
import { SeekBar } from './seek-bar'

interface ControlsProps {
  state: Playback
  /** Only a picture can fill the screen. */
  video: boolean
  playButton: Ref<HTMLButtonElement>
  onCommand: (command: Command) => void
  onSeek: (time: number) => void
  onVolume: (volume: number) => void
  onSpeed: (speed: number) => void
}

/**
 * The controls under a film. Left and Right seek in the upper row, and move the focus in the lower
 * one. The volume is last, because its slider needs these keys too.
 */
export function Controls({
  state,
  video,
  playButton,
  onCommand,
  onSeek,
  onVolume,
  onSpeed,
}: ControlsProps) {
  const playing = state.playing && state.step !== 'failed'
  return (
    <div className={styles.controls} dir="ltr" role="group" aria-label={playerTexts.controls}>
      <div className={styles.row} data-arrows-seek>
        <IconButton
          ref={playButton}
          label={playing ? playerTexts.pause : playerTexts.play}
          data-first-focus
          aria-keyshortcuts="k Space"
          className={styles.main}
          onClick={() => onCommand({ do: 'toggle' })}
        >
          {playing ? (
            <Pause size={26} fill="currentColor" strokeWidth={0} />
          ) : (
            <Play size={26} fill="currentColor" strokeWidth={0} />
          )}
        </IconButton>
        <SeekBar {...state} onSeek={onSeek} />
      </div>
      <div className={styles.row}>
        <IconButton
          className={styles.first}
          label={playerTexts.skipBack(10)}
          aria-keyshortcuts="j"
          onClick={() => onCommand({ do: 'skip', by: -10 })}
        >
          <RotateCcw size={21} />
        </IconButton>
        <IconButton
          label={playerTexts.skipForward(10)}
          aria-keyshortcuts="l"
          onClick={() => onCommand({ do: 'skip', by: 10 })}
        >
          <RotateCw size={21} />
        </IconButton>
        <p className={styles.time}>
          <span>{formatTime(state.time)}</span>
          <span className={styles.total}> / {formatTime(state.duration)}</span>
        </p>
        <div className={styles.gap} />
        <Menu
          label={playerTexts.speedMenu(state.speed)}
          items={speeds.map((speed) => ({
            label: playerTexts.speed(speed),
            checked: speed === state.speed,
            onSelect: () => onSpeed(speed),
          }))}
        >
          {state.speed === 1 ? (
            <Gauge size={21} />
          ) : (
            <span className={styles.speed}>{playerTexts.speed(state.speed)}</span>
          )}
        </Menu>
        {video && (
          <IconButton
            label={playerTexts.fullScreen}
            aria-keyshortcuts="f"
            onClick={() => onCommand({ do: 'fullscreen' })}
          >
            <Maximize size={21} />
          </IconButton>
        )}
        <Volume {...state} onCommand={onCommand} onVolume={onVolume} />
      </div>
    </div>
  )
}

type VolumeProps = Pick<Playback, 'volume' | 'muted'> &
  Pick<ControlsProps, 'onCommand' | 'onVolume'>

function Volume({ volume, muted, onCommand, onVolume }: VolumeProps) {
  const loud = muted ? 0 : volume
  const Icon = loud === 0 ? VolumeX : loud < 0.5 ? Volume1 : Volume2
  return (
    <div className={styles.volume}>
      <IconButton
        label={muted ? playerTexts.unmute : playerTexts.mute}
        aria-keyshortcuts="m"
        onClick={() => onCommand({ do: 'mute' })}
      >
        <Icon size={21} />
      </IconButton>
      <input
        type="range"
        className={styles.slider}
        style={{ '--played': `${loud * 100}%` } as CSSProperties}
        aria-label={playerTexts.volume}
        aria-valuetext={playerTexts.percent(Math.round(loud * 100))}
        min={0}
        max={1}
        step={0.05}
        value={loud}
        onKeyDown={(event) => {
          // Down would turn the sound down when there is no control below.
          if (event.key === 'ArrowDown') event.preventDefault()
        }}
        onChange={(event) => onVolume(Number(event.target.value))}
      />
    </div>
  )
}
