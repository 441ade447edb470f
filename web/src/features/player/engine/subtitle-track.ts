import { toast, toastError } from '@/components/ui/toast'
import { read } from '@/lib/http'
import { trackTexts } from '@/lib/texts/player'
import { cuesOf, type Span } from '../core/subtitle-windows'
import { type SubtitleWindow, SubtitleWindows } from './subtitle-windows'

/** Sets by how many seconds the subtitles on the screen come later. */
export type SetDelay = (seconds: number) => void

/** A text track of an element, which the browser draws until the signal is aborted. */
class Cues {
  private readonly element = document.createElement('track')
  private readonly times = new Map<TextTrackCue, [start: number, end: number]>()
  private delay = 0

  constructor(
    private readonly media: HTMLMediaElement,
    label: string,
    private readonly signal: AbortSignal,
  ) {
    Object.assign(this.element, { kind: 'subtitles', label })
  }

  /** Shows a WebVTT file, and returns the number of its cues. */
  async open(vtt: Blob): Promise<number> {
    const { element, signal } = this
    signal.throwIfAborted()
    element.src = URL.createObjectURL(vtt)
    this.media.append(element)
    element.track.mode = 'showing'
    signal.addEventListener('abort', () => {
      element.track.mode = 'disabled'
      element.remove()
      URL.revokeObjectURL(element.src)
    })
    await new Promise((resolve) => element.addEventListener('load', resolve, { signal }))
    for (const cue of Array.from(element.track.cues ?? []))
      this.times.set(cue, [cue.startTime, cue.endTime])
    this.setDelay(this.delay)
    return this.times.size
  }

  add(cue: VTTCue): void {
    this.times.set(cue, [cue.startTime, cue.endTime])
    cue.startTime += this.delay
    cue.endTime += this.delay
    this.element.track.addCue(cue)
  }

  setDelay(seconds: number): void {
    this.delay = seconds
    for (const [cue, [start, end]] of this.times) {
      cue.startTime = start + seconds
      cue.endTime = end + seconds
    }
  }
}

/** Shows a subtitle file until the signal is aborted. Its text is fetched once, so it outlives the node. */
export function showFile(
  media: HTMLMediaElement,
  label: string,
  url: string,
  signal: AbortSignal,
): SetDelay {
  const cues = new Cues(media, label, signal)
  read(url, signal)
    .then(async (response) => {
      if ((await cues.open(await response.blob())) === 0)
        toast({ text: trackTexts.unreadable, failure: true })
    })
    .catch((error: unknown) => {
      if (!signal.aborted) toastError(error)
    })
  return (seconds) => cues.setDelay(seconds)
}

/** Shows a text track from inside the film until the signal is aborted. */
export function showText(
  media: HTMLMediaElement,
  label: string,
  urlOf: (span: Span) => string,
  signal: AbortSignal,
): SetDelay {
  const cues = new Cues(media, label, signal)
  // A browser removes the cues that a track gets before it has loaded.
  const opened = cues.open(new Blob(['WEBVTT\n'], { type: 'text/vtt' }))
  // Each window has all cues that reach into it.
  const seen = new Set<string>()
  const add = ({ body }: SubtitleWindow) => {
    for (const { start, end, text, atTop } of cuesOf(new TextDecoder().decode(body))) {
      const key = `${start} ${end} ${text}`
      if (seen.has(key)) continue
      seen.add(key)
      cues.add(Object.assign(new VTTCue(start, end, text), atTop ? { line: 0 } : {}))
    }
  }
  const show = (all: SubtitleWindow[]) => void opened.then(() => all.slice(-1).forEach(add))
  const windows = new SubtitleWindows(media, urlOf, show, signal)
  return (seconds) => {
    cues.setDelay(seconds)
    windows.setDelay(seconds)
  }
}
