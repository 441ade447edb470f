/** A stretch of a film, in seconds. */
export interface Span {
  from: number
  to: number
}

/** The next window is loaded so many seconds before it is needed. */
const AHEAD = 8
const [SHORTEST, LONGEST] = [2, 30]

export const covers = ({ from, to }: Span, time: number) => time >= from && time < to

/**
 * Returns the window of subtitles to load next, if one is due. `loaded` is what the player has, and the
 * picture is there until `buffered`. Subtitles lie between the pictures, so a window that stays within
 * them needs no download. Only a short one goes beyond them, just before it is needed.
 */
export function nextWindow(
  loaded: Span | undefined,
  time: number,
  buffered: number,
): Span | undefined {
  const from = loaded && covers(loaded, time) ? loaded.to : Math.floor(time * 1000) / 1000
  const hasPicture = buffered >= from + SHORTEST
  if (from - time > (hasPicture ? AHEAD : SHORTEST)) return undefined
  // Each cue may cost the server a read, and the first ones after a seek must not wait for later ones.
  const length = from > time && hasPicture ? Math.min(buffered - from, LONGEST) : SHORTEST
  return { from, to: Math.ceil(from + length) }
}

export interface Cue {
  start: number
  end: number
  text: string
  atTop: boolean
}

export const secondsOf = (time: string) =>
  time.split(':').reduce((sum, part) => sum * 60 + +part, 0)

/** Reads the WebVTT of a window, as the server writes it. */
export function cuesOf(vtt: string): Cue[] {
  return vtt
    .split('\n\n')
    .slice(1)
    .map((block) => {
      const [times = '', ...lines] = block.trimEnd().split('\n')
      const [start = '', , end = '', place] = times.split(' ')
      const text = lines.join('\n')
      return { start: secondsOf(start), end: secondsOf(end), text, atTop: place === 'line:0' }
    })
}
