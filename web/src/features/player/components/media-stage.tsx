import { LoaderCircle, Play } from 'lucide-react'
import { type MouseEvent, useRef, useState } from 'react'
import { ApiError, unreachable } from '@/lib/api-error'
import { ignoreRestOfDoubleClick } from '@/lib/double-click'
import { useAway } from '@/lib/nodes'
import { useStore } from '@/lib/store'
import { playerTexts } from '@/lib/texts/player'
import { useDelayed } from '@/lib/use-delayed'
import { isEpisode } from '../core/episodes'
import type { Command } from '../core/keymap'
import { slowWay } from '../core/playback'
import type { Verdict } from '../core/verdict'
import { whyGone } from '../core/recovery'
import { type Loaded, player } from '../engine/player'
import { useThumbnail } from '../engine/use-thumbnail'
import { run } from '../skin/commands'
import { Controls } from '../skin/controls'
import { leaveToVLC } from '../skin/menus'
import { useHeldKey } from '../skin/use-held-key'
import { useIdle } from '../skin/use-idle'
import { useKeys } from '../skin/use-keys'
import { sideOf, useTaps } from '../skin/use-taps'
import { EpisodesPanel } from './episodes-panel'
import { FilmEnd } from './film-end'
import styles from './media-stage.module.css'
import { ResumeNote, RetryNote, StepNote, VerdictNote } from './notes'
import { HelpPanel, SubtitlePanel } from './panels'
import { Picture } from './picture'
import { SkipOffer } from './skip-offer'
import { SlowNote } from './slow-note'
import { SongView } from './song-view'
import { Stage } from './stage'
import { StatsPanel } from './stats-panel'
import { TroubleNotice } from './trouble-notice'
import { useLeave } from './use-leave'

/** The film or the song that the player has. */
export function MediaStage({ loaded }: { loaded: Loaded }) {
  const { file, media, engine, film, start } = loaded
  const playButton = useRef<HTMLButtonElement>(null)
  const byTouch = useRef(false)
  // Until then, a press may be the rest of the double click that has opened the screen.
  const clickedOnce = useRef(false)
  const state = useStore(player.state)
  const { step, playing, trouble, ended } = state
  const { plan, step: method, next } = useStore(player.film)
  // A song has a next film only when it has ended or failed.
  const atEnd = film ? ended && !trouble : next !== undefined
  const away = useAway()
  const why = state.why ?? (away ? unreachable() : undefined)
  const [read, setRead] = useState<[Loaded, Verdict]>()
  const verdict = read?.[0] === loaded && read[1] === state.verdict ? undefined : state.verdict
  const [slowRead, setSlowRead] = useState<Loaded>()
  const way =
    slowRead === loaded || why !== undefined || trouble || ended ? undefined : slowWay(state)
  const [panel, setPanel] = useState<'stats' | 'help' | 'subtitles' | 'episodes'>()
  const calm =
    step === 'here' && playing && !verdict && why === undefined && panel === undefined && !way
  // The focus returns to the play button when the controls hide, and after each click. There, OK and
  // the space bar pause, and Left and Right seek.
  const focusPlay = () => playButton.current?.focus({ preventScroll: true })
  // An offer to skip stays when the controls hide, and OK takes it.
  const rest = () =>
    (document.querySelector<HTMLElement>('[data-resting-focus]') ?? playButton.current)?.focus({
      preventScroll: true,
    })
  const { idle, waking } = useIdle(film !== undefined && calm, 5_000, rest)
  const slow = useDelayed(state.waiting, 250)
  const taps = useTaps((seconds) => player.skip(seconds))
  const leave = useLeave(file.folder_id)

  const closePanel = () => {
    setPanel(undefined)
    focusPlay()
  }
  function onCommand(command: Command) {
    if (command.do === 'mini') {
      player.keepPlaying = true
      leave()
    } else if (command.do === 'stats' || command.do === 'help' || command.do === 'episodes') {
      if (panel === command.do) closePanel()
      else if (command.do !== 'episodes' || isEpisode(file)) setPanel(command.do)
    } else {
      if (command.do === 'delay' && player.film.get().subtitle) setPanel('subtitles')
      run(command)
    }
  }
  function ignoreOpeningClick(event: MouseEvent) {
    if (event.detail < 2 || clickedOnce.current) return
    event.preventDefault()
    event.stopPropagation()
  }
  const [aim, repeat] = useHeldKey()
  useKeys(onCommand, repeat)
  useThumbnail(media, file)

  return (
    <Stage
      file={file}
      bare={idle}
      onPointerDownCapture={waking.onPointerDownCapture}
      onMouseDownCapture={ignoreOpeningClick}
      onClickCapture={(event) => {
        if (event.detail < 2) clickedOnce.current = true
        ignoreOpeningClick(event)
        waking.onClickCapture(event)
        if (!event.defaultPrevented) ignoreRestOfDoubleClick(event)
      }}
      onClick={({ detail, target }) => {
        if (detail > 0 && target instanceof Element && !target.closest('[aria-haspopup], aside'))
          focusPlay()
      }}
    >
      {film ? (
        <Picture
          media={media}
          className={styles.video}
          data-controls={!idle}
          onPointerDown={(event) => {
            byTouch.current = event.pointerType === 'touch'
            taps.onPointerDown(event)
          }}
          onClick={(event) => {
            if (byTouch.current && sideOf(event) !== 0) return
            player.toggle()
            if (!byTouch.current && event.detail === 2) run({ do: 'fullscreen' })
          }}
        />
      ) : (
        !atEnd && <SongView file={file} />
      )}

      {trouble && !atEnd ? (
        <TroubleNotice
          trouble={trouble === 'cannot-decode' && plan?.probe === 'damaged' ? 'damaged' : trouble}
          advice={
            trouble === 'cannot-decode'
              ? plan?.advice
              : trouble === 'not-converted' && state.failure instanceof ApiError
                ? state.failure.detail
                : undefined
          }
          reason={whyGone(state)}
          file={file}
          onRetry={() => engine.send({ type: 'again' })}
          onVLC={() => leaveToVLC(loaded)}
        />
      ) : atEnd ? (
        <FilmEnd key={file.id} held={panel === 'episodes'} onLeave={leave} />
      ) : (
        <div className={styles.middle} role="status">
          {taps.skipped !== 0 ? (
            <span className={styles.big}>{playerTexts.skippedBy(taps.skipped)}</span>
          ) : slow ? (
            <LoaderCircle
              size={56}
              strokeWidth={1.5}
              className={styles.spinner}
              role="img"
              aria-label={playerTexts.loading}
            />
          ) : (
            film &&
            !playing &&
            !state.waiting && (
              <span className={styles.big} aria-hidden="true">
                <Play size={40} fill="currentColor" strokeWidth={0} />
              </span>
            )
          )}
        </div>
      )}

      {panel === 'stats' && <StatsPanel key={file.id} loaded={loaded} onClose={closePanel} />}
      {panel === 'help' && <HelpPanel onClose={closePanel} />}
      {panel === 'subtitles' && film && <SubtitlePanel film={film} onClose={closePanel} />}
      {panel === 'episodes' && <EpisodesPanel file={file} onClose={closePanel} />}
      {!ended && !trouble && <SkipOffer hidden={panel === 'episodes'} />}

      <div className={styles.bottom} data-bare={idle}>
        <div className={styles.notes} data-covers-each>
          {why !== undefined && <RetryNote why={why} loaded={loaded} />}
          {method && !trouble && !state.verdict && (
            <StepNote key={`${file.id} ${method.version} ${method.reason}`} step={method} />
          )}
          {way && (
            <SlowNote
              key={`${file.id} ${way}`}
              way={way}
              loaded={loaded}
              onClose={() => setSlowRead(loaded)}
            />
          )}
          {verdict && (
            <VerdictNote
              verdict={verdict}
              loaded={loaded}
              onClose={() => setRead([loaded, verdict])}
            />
          )}
          {start > 0 && !trouble && (
            <ResumeNote key={file.id} from={start} onRestart={() => player.seek(0)} />
          )}
        </div>
        <Controls
          {...{ loaded, playButton, aim, onCommand }}
          onSubtitleSettings={() => setPanel('subtitles')}
        />
      </div>
    </Stage>
  )
}
