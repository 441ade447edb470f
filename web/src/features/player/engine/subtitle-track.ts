import { toast } from '@/components/ui/toast'
import { unreachable } from '@/lib/api-error'
import { read } from '@/lib/http'
import { shownTexts } from '@/lib/texts/subtitles'
import { persist } from '../api/persist'
import { cuesOf, type Span } from '../core/subtitle-windows'
import type { SubtitleLayer } from './subtitle-layer'
import { type SubtitleWindow, SubtitleWindows } from './subtitle-windows'

/** Sets by how many seconds the subtitles on the screen come later. */
export type SetDelay = (seconds: number) => void

type Layer = Pick<SubtitleLayer, 'media' | 'showCues'>

export const isScript = (text: string) => text.startsWith('[Script Info]')

/** A text track of a film. The browser times its cues, and the layer draws them until the signal is aborted. */
class Cues {
  private readonly element = document.createElement('track')
  private readonly times = new Map<TextTrackCue, [start: number, end: number]>()
  private delay = 0

  constructor(
    private readonly layer: Layer,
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
    this.layer.media.append(element)
    element.addEventListener('cuechange', () => this.draw(), { signal })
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
    if (this.times.size > 0) this.draw()
  }

  private draw(): void {
    this.layer.showCues(Array.from(this.element.track.activeCues ?? []) as VTTCue[])
  }
}

interface FileListeners {
  /** Gets an error that asking again would not mend. */
  onLost: (error: unknown) => void
  /** Gets the header that says how the node has corrected the times, before they are shown. */
  onTiming?: (timing: string | null) => void
  /** Given: it gets the file with its styles, if it has some. */
  showScript?: (text: string) => void
}

/** Shows a subtitle file until the signal is aborted. Its text is fetched once, so it outlives the node, and waits for one that is away. */
export function showFile(
  layer: Layer,
  label: string,
  url: string,
  signal: AbortSignal,
  { onLost, onTiming, showScript }: FileListeners,
): SetDelay {
  const cues = new Cues(layer, label, signal)
  const textAt = async (url: string) => {
    const response = await read(url, signal)
    const text = await response.text().catch(() => {
      throw unreachable()
    })
    return { text, timing: response.headers.get('Subtitle-Timing') }
  }
  const plain = () => textAt(url)
  const first = showScript ? () => textAt(`${url}?styled=1`).catch(plain) : plain
  persist(first, signal)
    .then(async ({ text, timing }) => {
      onTiming?.(timing)
      const styled = isScript(text)
      if (styled) showScript?.(text)
      const lines = styled ? (await persist(plain, signal)).text : text
      const vtt = new Blob([lines], { type: 'text/vtt' })
      if ((await cues.open(vtt)) === 0 && !styled)
        toast({ text: shownTexts.unreadable, failure: true })
    })
    .catch((error: unknown) => {
      if (!signal.aborted) onLost(error)
    })
  return (seconds) => cues.setDelay(seconds)
}

/** Shows a text track from inside the film until the signal is aborted. */
export function showText(
  layer: Layer,
  label: string,
  urlOf: (span: Span) => string,
  signal: AbortSignal,
): SetDelay {
  const cues = new Cues(layer, label, signal)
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
  const windows = new SubtitleWindows(layer.media, urlOf, show, signal)
  return (seconds) => {
    cues.setDelay(seconds)
    windows.setDelay(seconds)
  }
}
