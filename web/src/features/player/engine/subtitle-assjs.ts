import ASS from 'assjs'
import css from 'assjs/src/global.css?inline'
import { type Box, overlap } from '../core/subtitle-places'
import { type Edges, placeOf, type SubtitleLayer } from './subtitle-layer'

// The Content-Security-Policy refuses the style element of assjs. It adds none if it finds this id.
document.head.append(Object.assign(document.createElement('template'), { id: 'ASS-global-style' }))
const sheet = new CSSStyleSheet()
// The two pseudo-elements draw the shadow and the outline.
const TEXT = '.ASS-dialogue [data-text]'
sheet.replaceSync(`${css} ${TEXT}, ${TEXT}::before, ${TEXT}::after { unicode-bidi: plaintext }`)
document.adoptedStyleSheets = [...document.adoptedStyleSheets, sheet]

/**
 * Draws a script with assjs, frame by frame. With the real video, assjs would ignore the speed, repeat
 * fades after a pause, and throw where nobody can catch it. So it gets a stand-in that is always paused.
 */
export class Drawing {
  private readonly box = document.createElement('div')
  private readonly clock = { time: -1, frame: (): void => undefined }
  private readonly ass: ASS

  constructor(script: string, { element, look, media }: SubtitleLayer) {
    const { clock, box } = this
    const video = Object.defineProperties(document.createElement('div'), {
      paused: { value: true },
      currentTime: { get: () => clock.time },
      clientWidth: { value: look.width },
      clientHeight: { value: look.height },
      requestVideoFrameCallback: { value: (frame: () => void) => (clock.frame = frame) },
      cancelVideoFrameCallback: { value: () => undefined },
    })
    element.append(box)
    // Its observer would fire once, and draw all lines again after they have been placed.
    const Observer = ResizeObserver
    window.ResizeObserver = class extends Observer {
      override observe = () => undefined
    }
    try {
      this.ass = new ASS(script, video as unknown as HTMLVideoElement, { container: box })
    } catch (error) {
      box.remove()
      throw error
    } finally {
      window.ResizeObserver = Observer
    }
    video.dispatchEvent(new Event('play'))
    // Such outlines are in pixels of the film, and not of the screen.
    if (script.includes('ScaledBorderAndShadow: no') && media.videoHeight > 0)
      this.all('.ASS-box')[0]?.style.setProperty(
        '--ass-scale-stroke',
        String(look.height / media.videoHeight),
      )
  }

  get time(): number {
    return this.clock.time
  }

  /** Draws a later second, and reports whether lines have come or gone. */
  advance(time: number): boolean {
    for (const animation of this.box.getAnimations({ subtree: true }))
      animation.currentTime = Number(animation.currentTime) + (time - this.time) * 1000
    const before = this.all('.ASS-dialogue')
    this.clock.time = time
    this.clock.frame()
    const after = this.all('.ASS-dialogue')
    const changed = before.length !== after.length || before.at(-1) !== after.at(-1)
    if (changed) this.stack()
    return changed
  }

  /** Signs stay where they are. Dialogue with a position moves only while the controls would cover it. */
  readonly edges = (covers: Box[]): Edges => {
    const { top = 0, height = 0 } = this.box.parentElement?.getBoundingClientRect() ?? {}
    const low = covers.filter((cover) => cover.top > top + height / 2)
    const edges: Edges = { top: [], bottom: [] }
    for (const line of this.lines()) {
      const edge = edgeOf(line)
      const moves =
        hasNoPosition(line) ||
        (edge === 'bottom' && low.some((cover) => overlap(cover, placeOf(line))))
      if (edge && moves) edges[edge].push(line)
      else line.style.marginTop = ''
    }
    return edges
  }

  remove(): void {
    this.ass.destroy()
    this.box.remove()
  }

  /** assjs stacks lines from the top only if their height is a whole number of pixels. */
  private stack(): void {
    const lines = this.lines().filter((line) => hasNoPosition(line) && edgeOf(line) !== 'bottom')
    lines.forEach((line, i) => {
      const earlier = lines.slice(0, i).filter(({ style }) => style.zIndex === line.style.zIndex)
      for (const other of earlier.map(placeOf).sort((a, b) => a.top - b.top)) {
        const own = placeOf(line)
        if (overlap({ ...own, top: own.top + 1, bottom: own.bottom - 1 }, other))
          line.style.top = `${parseFloat(line.style.top) + other.bottom - own.top}px`
      }
    })
  }

  private lines(): HTMLElement[] {
    return this.all('.ASS-box > .ASS-dialogue').filter((line) => line.textContent)
  }

  private all(selector: string): HTMLElement[] {
    return Array.from(this.box.querySelectorAll<HTMLElement>(selector))
  }
}

const EDGES: Record<string, keyof Edges> = { '0%': 'top', '100%': 'bottom' }
const edgeOf = ({ style }: HTMLElement) => EDGES[style.getPropertyValue('--ass-align-v')]

/** assjs pads the lines without \pos, and starts those with \move in the corner. */
const hasNoPosition = ({ style }: HTMLElement) =>
  style.paddingLeft + style.paddingRight !== '' && (style.left !== '0px' || style.top !== '0px')
