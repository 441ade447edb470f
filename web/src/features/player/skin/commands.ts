import { toast } from '@/components/ui/toast'
import { isBook } from '@/lib/media-file'
import { prefer, preferences } from '@/lib/preferences'
import { trackTexts } from '@/lib/texts/player'
import { type Command, nextSpeed } from '../core/keymap'
import { toggleFullscreen, togglePictureInPicture } from '../engine/elements'
import { player } from '../engine/player'

/** A browser does not tell how long a frame is. This fits most films. */
const FRAME = 1 / 24

/** A television always fills its screen, and has its own keys for the volume. */
export const isOffered = (command: Command) =>
  preferences.get().layout !== 'tv' || !['fullscreen', 'mute', 'volume'].includes(command.do)

/** Carries out a command, except those that change the screen. */
export function run(command: Command): void {
  const { media, film } = player.current.get() ?? {}
  if (media === undefined || !isOffered(command)) return
  const { playing, duration } = player.state.get()
  switch (command.do) {
    case 'toggle':
    case 'next':
    case 'previous':
      player[command.do]()
      return
    case 'skip':
      player.skip(command.by)
      return
    case 'frame':
      if (playing) player.toggle()
      player.seek(player.state.get().time + command.by * FRAME)
      return
    case 'jump':
      if (duration > 0) player.seekNear(duration * command.to)
      return
    case 'mute':
      media.muted = !media.muted
      return
    case 'volume':
      media.muted = false
      media.volume = Math.min(1, Math.max(0, media.volume + command.by))
      return
    case 'speed':
      setSpeed(media, nextSpeed(media.playbackRate, command.by))
      return
    case 'fullscreen':
      toggleFullscreen(media)
      return
    case 'pip':
      togglePictureInPicture(media)
      return
    case 'delay':
      film?.subtitles.delayBy(command.by)
      return
    case 'subtitles':
      nextSubtitle()
      return
    case 'audio':
      nextAudio()
  }
}

/** A speed that outlives a load. That of a book is remembered for all books. */
export function setSpeed(media: HTMLMediaElement, speed: number): void {
  media.defaultPlaybackRate = speed
  media.playbackRate = speed
  if (isBook(player.current.get()?.file)) prefer({ bookSpeed: speed })
}

function nextSubtitle(): void {
  const { subtitles, subtitle } = player.film.get()
  const next = subtitles[subtitle ? subtitles.indexOf(subtitle) + 1 : 0]
  if (subtitles.length > 0) player.current.get()?.film?.subtitles.choose(next)
  toast({ text: trackTexts.subtitlesNow(next?.label ?? trackTexts.off) })
}

function nextAudio(): void {
  const { audioTracks, audio } = player.film.get()
  const playable = audioTracks.filter((track) => track.playable)
  const next = audio && playable[(playable.indexOf(audio) + 1) % playable.length]
  if (next === undefined) return
  if (next !== audio) player.chooseAudio(next)
  toast({ text: trackTexts.audioNow(next.label) })
}
