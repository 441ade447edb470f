import { LoaderCircle, Play } from 'lucide-react'
import { useRef, useState } from 'react'
import { KindIcon } from '@/components/ui/kind-icon'
import { Poster } from '@/components/ui/poster'
import { unreachable } from '@/lib/api-error'
import type { MediaFile } from '@/lib/media-file'
import { useAway } from '@/lib/nodes'
import { playerTexts } from '@/lib/texts/player'
import { useDelayed } from '@/lib/use-delayed'
import type { Command } from '../core/keymap'
import type { Verdict } from '../core/verdict'
import { usePlayback } from '../engine/use-playback'
import { useThumbnail } from '../engine/use-thumbnail'
import { run, setSpeed } from '../skin/commands'
import { Controls } from '../skin/controls'
import { useIdle } from '../skin/use-idle'
import { useKeys } from '../skin/use-keys'
import styles from './media-stage.module.css'
import { ResumeNote, RetryNote, VerdictNote } from './notes'
import { Stage } from './stage'
import { TroubleNotice } from './trouble-notice'

/** A film, or a song. */
export function MediaStage({ file, startAt }: { file: MediaFile; startAt?: number }) {
  const ref = useRef<HTMLVideoElement & HTMLAudioElement>(null)
  const playButton = useRef<HTMLButtonElement>(null)
  const [start] = useState(
    startAt !== undefined && startAt < (file.duration ?? Infinity) ? startAt : file.start_at,
  )
  const { state, engine } = usePlayback(ref, file, start)
  const { step, playing, trouble } = state
  const away = useAway()
  const why = state.why ?? (away ? unreachable() : undefined)
  const video = file.file_type === 'video'
  const [read, setRead] = useState<Verdict>()
  const verdict = state.verdict === read ? undefined : state.verdict
  const calm = step === 'here' && playing && !verdict && why === undefined
  // The focus returns to the play button when the controls hide, and after each click. There, OK and
  // the space bar pause, and Left and Right seek.
  const focusPlay = () => playButton.current?.focus({ preventScroll: true })
  const { idle, waking } = useIdle(video && calm, 5_000, focusPlay)
  const slow = useDelayed(state.waiting, 250)

  const onCommand = (command: Command) => {
    if (engine.current && ref.current) run(command, engine.current, ref.current)
  }
  const withMedia = (act: (media: HTMLMediaElement) => void) => {
    if (ref.current) act(ref.current)
  }
  const seek = (to: number) => engine.current?.send({ type: 'seek', to })
  useKeys(onCommand)
  useThumbnail(ref, file)

  return (
    <Stage
      file={file}
      bare={idle}
      {...waking}
      onClick={(event) => {
        if (event.detail > 0) focusPlay()
      }}
    >
      {video ? (
        <video
          ref={ref}
          className={styles.video}
          playsInline
          preload="auto"
          aria-label={file.file_name}
          onClick={() => onCommand({ do: 'toggle' })}
          onDoubleClick={() => onCommand({ do: 'fullscreen' })}
        />
      ) : (
        <div className={styles.cover}>
          <audio ref={ref} preload="auto" aria-label={file.file_name} />
          <Poster
            src={file.thumbnail_url}
            placeholder={file.placeholder}
            seed={file.id}
            icon={<KindIcon kind="audio" size={72} />}
            sizes="360px"
          />
        </div>
      )}

      {trouble ? (
        <TroubleNotice
          trouble={trouble}
          file={file}
          onRetry={() => engine.current?.send({ type: 'again' })}
        />
      ) : (
        <div className={styles.middle} role="status">
          {slow ? (
            <LoaderCircle
              size={56}
              strokeWidth={1.5}
              className={styles.spinner}
              role="img"
              aria-label={playerTexts.loading}
            />
          ) : (
            !playing &&
            !state.waiting &&
            !state.ended && (
              <span className={styles.big} aria-hidden="true">
                <Play size={40} fill="currentColor" strokeWidth={0} />
              </span>
            )
          )}
        </div>
      )}

      <div className={styles.bottom} data-bare={idle}>
        <div className={styles.notes}>
          {why !== undefined && <RetryNote why={why} />}
          {verdict && (
            <VerdictNote verdict={verdict} file={file} onClose={() => setRead(verdict)} />
          )}
          {start > 0 && !trouble && <ResumeNote from={start} onRestart={() => seek(0)} />}
        </div>
        <Controls
          state={state}
          video={video}
          playButton={playButton}
          onCommand={onCommand}
          onSeek={seek}
          onVolume={(volume) =>
            withMedia((media) => {
              media.volume = volume
              media.muted = volume === 0
            })
          }
          onSpeed={(speed) => withMedia((media) => setSpeed(media, speed))}
        />
      </div>
    </Stage>
  )
}
