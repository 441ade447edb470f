import { search } from '@/lib/request'
import type { Subtitle } from '@/lib/subtitles'
import type { Span } from '../core/subtitle-windows'
import { SubtitleLayer } from './subtitle-layer'
import { showPictures } from './subtitle-pictures'
import type { StyledLines } from './subtitle-styled'
import { Timing, type TimingOptions } from './subtitle-timing'
import { isScript, type SetDelay, showFile, showText } from './subtitle-track'
import { type SubtitleWindow, SubtitleWindows } from './subtitle-windows'

interface Options extends TimingOptions {
  ticket: () => string | undefined
  /** The subtitles are drawn on it. It is a canvas if they are pictures. */
  overlay: HTMLElement
  /** The pictures cannot be drawn. */
  onFailure: () => void
  /** A subtitle file cannot be read. */
  onLost: (error: unknown) => void
}

/** Chrome has what assjs needs since version 87, Safari since 16.4, and Firefox since 128. */
const drawsStyles = () =>
  'adoptedStyleSheets' in document &&
  'registerProperty' in CSS &&
  'fontBoundingBoxAscent' in TextMetrics.prototype

/** Shows subtitles until the signal is aborted. The player loads this module only for films that have some. */
export function showSubtitle(
  media: HTMLMediaElement,
  subtitle: Subtitle,
  signal: AbortSignal,
  options: Options,
): Timing {
  const timing = new Timing(subtitle, signal, options)
  const { url } = timing
  timing.onDelay = draw(media, { ...subtitle, url }, signal, options, (one) => timing.begin(one))
  // The node does not correct the tracks inside a film.
  if (url === undefined) timing.begin(null)
  return timing
}

/** ASS is loaded as plain text too, which appears whenever its styles cannot be drawn. */
function draw(
  media: HTMLMediaElement,
  { label, url, track, styled }: Subtitle,
  signal: AbortSignal,
  { file, ticket, overlay, onFailure, onLost }: Options,
  onTiming: (timing: string | null) => void,
): SetDelay {
  const urlOf = (span: Span) =>
    `/api/files/${file.id}/subtitles/${track}${search({ ...span, ticket: ticket() })}`
  if (overlay instanceof HTMLCanvasElement)
    return showPictures(media, overlay, urlOf, signal, onFailure)

  const layer = new SubtitleLayer(media as HTMLVideoElement, overlay, signal)
  const scripts = drawsStyles() ? new Scripts(layer, signal) : undefined
  if (styled) scripts?.follow((span) => `${urlOf(span)}&styled=1`)
  const showScript = scripts && ((text: string) => scripts.show([text]))
  const delayText =
    url === undefined
      ? showText(layer, label, urlOf, signal)
      : showFile(layer, label, url, signal, { onLost, onTiming, showScript })
  return (seconds) => {
    delayText(seconds)
    scripts?.setDelay(seconds)
  }
}

/** Loads the code that draws ASS when the first script arrives. */
class Scripts {
  private lines?: Promise<StyledLines | undefined>
  private windows?: SubtitleWindows
  private delay = 0

  constructor(
    private readonly layer: SubtitleLayer,
    private readonly signal: AbortSignal,
  ) {}

  /** Reads a track inside the film. The node sends WebVTT instead of a damaged script. */
  follow(urlOf: (span: Span) => string): void {
    const show = (all: SubtitleWindow[]) => {
      const texts = all.map(({ body }) => new TextDecoder().decode(body))
      this.show(texts.every(isScript) ? texts : [])
    }
    this.windows = new SubtitleWindows(this.layer.media, urlOf, show, this.signal, () =>
      this.show([]),
    )
  }

  show(texts: string[]): void {
    if (texts.length > 0)
      this.lines ??= import('./subtitle-styled')
        .then(({ StyledLines }) => new StyledLines(this.layer, this.signal))
        .catch(() => undefined)
    void this.lines?.then((lines) => {
      lines?.setDelay(this.delay)
      lines?.show(texts)
    })
  }

  setDelay(seconds: number): void {
    this.delay = seconds
    this.windows?.setDelay(seconds)
    void this.lines?.then((lines) => lines?.setDelay(seconds))
  }
}
