import { covers, type Span } from '../core/subtitle-windows'
import type { SetDelay } from './subtitle-track'
import { type SubtitleWindow, SubtitleWindows } from './subtitle-windows'

/** An empty display set at the last time that libpgs can read. It never draws its last one. */
const END = new Uint8Array([...segment(0x16, 11), ...segment(0x80, 0)])

/** Returns a segment of zeros with its header: "PG", two times, the type and the size. */
function segment(type: number, size: number): number[] {
  return [0x50, 0x47, 0x7f, 0xff, 0xff, 0xff, 0, 0, 0, 0, type, 0, size, ...new Uint8Array(size)]
}

/** Draws a PGS track on a canvas until the signal is aborted. `onFailure` is called if libpgs cannot. */
export function showPictures(
  media: HTMLMediaElement,
  canvas: HTMLCanvasElement,
  urlOf: (span: Span) => string,
  signal: AbortSignal,
  onFailure: () => void,
): SetDelay {
  // A worker would need a script of its own, and a window has only a few pictures.
  const options = { canvas, mode: 'mainThread' as never }
  const library = import('libpgs').then(({ PgsRenderer }) => new PgsRenderer(options))
  let renderer: Awaited<typeof library> | undefined
  let loading: Promise<unknown> = library
  let frame = 0

  // libpgs itself follows only `timeupdate`, which comes four times a second.
  const draw = () => {
    cancelAnimationFrame(frame)
    if (signal.aborted) return
    const { loaded, time } = windows
    renderer?.renderAtTimestamp(loaded && covers(loaded, time) ? time : -1)
    if (!media.paused) frame = requestAnimationFrame(draw)
  }
  async function load(all: SubtitleWindow[]) {
    const file = await new Blob([...all.map(({ body }) => body), END]).arrayBuffer()
    const ready = await library
    renderer = undefined
    await ready.loadFromBuffer(file)
    // It would not draw a new picture that has the number of the one on the screen.
    ready.renderAtTimestamp(-1)
    renderer = ready
    draw()
  }
  const show = (all: SubtitleWindow[]) => {
    loading = loading.then(() => load(all))
    loading.catch(fail)
  }
  const fail = () => {
    if (!signal.aborted) onFailure()
  }
  library.catch(fail)
  const windows = new SubtitleWindows(media, urlOf, show, signal)
  for (const type of ['play', 'seeked']) media.addEventListener(type, draw, { signal })
  return (seconds) => {
    windows.setDelay(seconds)
    draw()
  }
}
