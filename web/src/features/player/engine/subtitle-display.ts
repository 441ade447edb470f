import { search } from '@/lib/request'
import type { Subtitle } from '@/lib/subtitles'
import type { Span } from '../core/subtitle-windows'
import { showPictures } from './subtitle-pictures'
import { type SetDelay, showFile, showText } from './subtitle-track'

interface Options {
  file: number
  ticket: () => string | undefined
  /** Given: the subtitles are pictures, and are drawn on it. */
  canvas?: HTMLCanvasElement
  /** The pictures cannot be drawn. */
  onFailure: () => void
}

/** Shows subtitles until the signal is aborted. The player loads this module only for films that have some. */
export function showSubtitle(
  media: HTMLMediaElement,
  { label, url, track }: Subtitle,
  signal: AbortSignal,
  { file, ticket, canvas, onFailure }: Options,
): SetDelay {
  if (url !== undefined) return showFile(media, label, url, signal)
  const urlOf = (span: Span) =>
    `/api/files/${file}/subtitles/${track}${search({ ...span, ticket: ticket() })}`
  return canvas
    ? showPictures(media, canvas, urlOf, signal, onFailure)
    : showText(media, label, urlOf, signal)
}
