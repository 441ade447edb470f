import { preferences } from '@/lib/preferences'
import { type Box, shiftFromBottom, shiftFromTop } from '../core/subtitle-places'
import type { WebKitMedia } from './elements'
import styles from './subtitle-layer.module.css'

/** The lines that may move away from the top and from the bottom of the picture. */
export type Edges = Record<'top' | 'bottom', HTMLElement[]>

/** Controls, notes and messages come and go without an event, so the layer looks after so many ms. */
const LOOK_AGAIN = 100
const SIZES = { small: 0.75, normal: 1, large: 1.4 }

/** Returns where a line would be if the layer had not moved it. */
export function placeOf(line: HTMLElement): Box {
  const { left, right, top, bottom } = line.getBoundingClientRect()
  const shift = parseFloat(getComputedStyle(line).marginTop) || 0
  return { left, right, top: top - shift, bottom: bottom - shift }
}

/**
 * Lies exactly on the picture of a film, and keeps its lines clear of the elements with `data-covers`
 * and the children of those with `data-covers-each`.
 * A browser would place them in the whole video element, and below the shadow of the controls.
 */
export class SubtitleLayer {
  look = { width: 0, height: 0, smallest: 0, size: 1, yellow: false }
  /** Is called when `look` has changed. */
  onLook?: () => void

  private readonly top = document.createElement('div')
  private readonly bottom = document.createElement('div')
  private cues: VTTCue[] = []
  private styled?: (covers: Box[]) => Edges

  constructor(
    readonly media: HTMLVideoElement & WebKitMedia,
    readonly element: HTMLElement,
    signal: AbortSignal,
  ) {
    Object.assign(element, { className: styles.layer, dir: 'ltr' }).dataset.subtitles = ''
    Object.assign(this.top, { className: styles.top })
    Object.assign(this.bottom, { className: styles.bottom })
    element.append(this.top, this.bottom)
    const update = () => {
      this.fit()
      this.place()
    }
    const timer = setInterval(update, LOOK_AGAIN)
    window.addEventListener('resize', update, { signal })
    signal.addEventListener('abort', preferences.subscribe(update))
    signal.addEventListener('abort', () => {
      clearInterval(timer)
      media.removeAttribute('data-own-lines')
    })
    update()
  }

  showCues(cues: VTTCue[]): void {
    this.cues = cues
    this.top.textContent = this.bottom.textContent = ''
    for (const cue of this.styled ? [] : cues) {
      const line = document.createElement('p')
      line.appendChild(document.createElement('span')).append(cue.getCueAsHTML())
      if (cue.line === 0) this.top.append(line)
      else this.bottom.prepend(line)
    }
    this.place()
  }

  /** Styled lines replace the cues. Without them, the cues return. */
  showStyled(lines: SubtitleLayer['styled']): void {
    this.styled = lines
    this.showCues(this.cues)
  }

  private fit(): void {
    const { media, element } = this
    // Only the browser can draw on a film outside the page.
    element.hidden =
      document.pictureInPictureElement === media ||
      document.fullscreenElement === media ||
      (media.webkitPresentationMode ?? 'inline') !== 'inline'
    media.toggleAttribute('data-own-lines', !element.hidden)

    const shape = media.videoWidth / media.videoHeight || 16 / 9
    const height = element.hidden ? 0 : Math.min(media.clientHeight, media.clientWidth / shape)
    const width = height * shape
    const { subtitleSize, subtitleColour } = preferences.get()
    const smallest = Math.min(15, width / 24)
    const size = SIZES[subtitleSize]
    const look = { width, height, smallest, size, yellow: subtitleColour === 'yellow' }
    if (JSON.stringify(look) === JSON.stringify(this.look)) return
    this.look = look
    const usual = Math.max(smallest, 0.025 * width, 0.044 * Math.min(width, height))
    Object.assign(element.style, {
      width: `${width}px`,
      height: `${height}px`,
      fontSize: `${usual * size}px`,
    })
    this.onLook?.()
  }

  private place(): void {
    if (!this.element.textContent) return
    const covers = Array.from(document.querySelectorAll('[data-covers], [data-covers-each] > *'))
      .filter((cover) => !isFaded(cover))
      .map((cover) => cover.getBoundingClientRect())
    const picture = this.element.getBoundingClientRect()
    const { top, bottom } = this.styled?.(covers) ?? { top: [this.top], bottom: [this.bottom] }
    const down = shiftFromTop(top.map(placeOf), picture, covers)
    const up = shiftFromBottom(bottom.map(placeOf), picture, covers)
    for (const line of top) line.style.marginTop = `${Math.round(down)}px`
    for (const line of bottom) line.style.marginTop = `${-Math.round(up)}px`
  }
}

function isFaded(element: Element | null): boolean {
  return (
    element !== null &&
    (getComputedStyle(element).opacity === '0' || isFaded(element.parentElement))
  )
}
