import { toastError } from '@/components/ui/toast'
import { isTransient, restOf, unreachable } from '@/lib/api-error'
import { read } from '@/lib/http'
import { pause, retryPause } from '@/lib/pause'
import { covers, nextWindow, type Span } from '../core/subtitle-windows'
import { readingOf } from './reading'

/** The subtitles of some seconds of a film. */
export interface SubtitleWindow extends Span {
  body: ArrayBuffer
}

/** Windows stay for so many seconds after they have played, for a short step back. */
const KEPT = 30

/** Loads the windows of a subtitle track around the position of a film, until the signal is aborted. */
export class SubtitleWindows {
  private windows: SubtitleWindow[] = []
  private asking?: { span: Span; ended: AbortController }
  private failures = 0
  private delay = 0

  constructor(
    private readonly media: HTMLMediaElement,
    private readonly urlOf: (span: Span) => string,
    /** Gets all windows, without gaps between them, each time that one has arrived. */
    private readonly show: (windows: SubtitleWindow[]) => void,
    private readonly signal: AbortSignal,
    /** Gets an error that asking again would not mend. */
    private readonly fail: (error: unknown) => void = toastError,
  ) {
    for (const type of ['timeupdate', 'seeking', 'seeked', 'loadeddata', 'canplay'])
      media.addEventListener(type, () => this.look(), { signal })
    this.look()
  }

  /** The second whose subtitles belong on the screen. */
  get time(): number {
    return Math.max(0, this.media.currentTime - this.delay)
  }

  get loaded(): Span | undefined {
    const [first, last] = [this.windows[0], this.windows.at(-1)]
    return first && last && { from: first.from, to: last.to }
  }

  setDelay(seconds: number): void {
    this.delay = seconds
    this.look()
  }

  private look(): void {
    const { media, time, loaded, asking } = this
    if (asking) {
      if (covers(asking.span, time) || (loaded && covers(loaded, time))) return
      asking.ended.abort()
      this.asking = undefined
    }
    // After a seek the picture gets the line first.
    if (media.seeking || media.readyState < media.HAVE_CURRENT_DATA || this.signal.aborted) return
    const span = nextWindow(loaded, time, readingOf(media).buffered ?? 0)
    if (span) void this.load(span)
  }

  private async load(span: Span): Promise<void> {
    const ended = new AbortController()
    const signal = AbortSignal.any([this.signal, ended.signal])
    this.asking = { span, ended }
    try {
      const response = await read(this.urlOf(span), signal)
      const body = await response.arrayBuffer().catch(() => {
        throw unreachable()
      })
      signal.throwIfAborted()
      const before = this.loaded?.to === span.from ? this.windows : []
      const window = { from: span.from, to: Number(response.headers.get('Window-End')), body }
      this.windows = [...before.filter(({ to }) => to > this.time - KEPT), window]
      this.failures = 0
      this.show(this.windows)
    } catch (error) {
      if (signal.aborted) return
      if (!isTransient(error)) {
        // The next minute counts as asked for, so that the message does not come again at once.
        this.asking = { span: { ...span, to: span.from + 60 }, ended }
        this.fail(error)
        return
      }
      const rest = Math.max(retryPause(this.failures++), restOf(error))
      await pause(rest, signal).catch(() => undefined)
    }
    if (signal.aborted) return
    this.asking = undefined
    this.look()
  }
}
