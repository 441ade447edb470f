import { type Script, scriptOf, writeScript } from '../core/subtitle-script'
import { covers } from '../core/subtitle-windows'
import { Drawing } from './subtitle-assjs'
import type { SubtitleLayer } from './subtitle-layer'

/** assjs gets so many seconds of a script at a time, because it cannot add lines and reads slowly. */
const STRETCH = 5
/** More lines in a stretch, or on the screen at once, would stop the page. */
const [MOST_LINES, MOST_AT_ONCE] = [4_000, 300]
/** assjs computes each frame of a change in advance, also if a wrong time lets it last for days. */
const ENDLESS = /\\t\([^\\)]*,\s*\d{7}/

/** Draws ASS on a layer until the signal is aborted. For a stretch that cannot be drawn, the layer shows its cues. */
export class StyledLines {
  private script?: Script
  private drawing?: Drawing
  private stretch = { from: 0, to: 0 }
  private delay = 0
  private frame = 0

  constructor(
    private readonly layer: SubtitleLayer,
    private readonly signal: AbortSignal,
  ) {
    layer.onLook = () => this.draw(true)
    for (const type of ['play', 'seeking', 'timeupdate'])
      layer.media.addEventListener(type, () => this.draw(), { signal })
    signal.addEventListener('abort', () => this.clear())
  }

  /** Shows a file, or the windows of a track. Without any, the cues return. */
  show(texts: string[]): void {
    this.script = texts.length > 0 ? scriptOf(texts) : undefined
    this.draw(true)
  }

  setDelay(seconds: number): void {
    this.delay = seconds
    this.draw()
  }

  private draw(hasChanged = false): void {
    const { layer } = this
    cancelAnimationFrame(this.frame)
    if (this.signal.aborted) return
    const time = layer.media.currentTime - this.delay
    const isNew = hasChanged || !covers(this.stretch, time) || time < (this.drawing?.time ?? time)
    try {
      if (isNew) this.begin(time)
      if (this.drawing?.advance(time) || isNew) layer.showStyled(this.drawing?.edges)
    } catch {
      this.clear()
      layer.showStyled(undefined)
    }
    if (!layer.media.paused) this.frame = requestAnimationFrame(() => this.draw())
  }

  private begin(time: number): void {
    const { layer, script } = this
    this.clear()
    this.stretch = { from: time, to: time + STRETCH }
    if (!script || layer.look.height === 0) return
    const dialogues = script.dialogues.filter(({ from, to }) => to > time && from < this.stretch.to)
    const isCrowded = (at: number) =>
      dialogues.filter((one) => covers(one, at)).length > MOST_AT_ONCE
    if (
      dialogues.length > MOST_LINES ||
      dialogues.some(({ line }) => ENDLESS.test(line)) ||
      [...new Set(dialogues.map(({ from }) => from))].some(isCrowded)
    )
      return
    this.drawing = new Drawing(
      writeScript({ ...script, dialogues }, { ...layer.look, font }),
      layer,
    )
  }

  private clear(): void {
    this.drawing?.remove()
    this.drawing = undefined
  }
}

/** A browser would replace a missing font by one with serifs. */
const font = (wanted: string) =>
  [wanted.trim(), 'Arial', 'Roboto'].find(isInstalled) ?? 'sans-serif'

const canvas = document.createElement('canvas').getContext('2d')

function isInstalled(name: string): boolean {
  // assjs puts the name into a style as it is.
  if (!canvas || !/^[\p{L}\p{N} ._-]+$/u.test(name)) return false
  const width = (otherwise: string) => {
    canvas.font = `40px "${name}", ${otherwise}`
    return canvas.measureText('Will').width
  }
  return width('serif') === width('monospace')
}
