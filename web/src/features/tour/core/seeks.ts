/** The first bytes of a stream that a node has sent. `from` is "" for its memory. */
export interface Start {
  offset: number
  from: '' | 'disk' | 'node' | 'telegram'
  node: string
  age_ms: number
}

export interface Seek {
  /** Its place in the film, from 0 to 1. */
  part: number
  /** The ms that have passed since it began. */
  ago: number
}

/** A player reads from the key frame before its place. This is about three seconds of the tour's film. */
const KEY_FRAME_WITHIN = 1_000_000

/**
 * Returns the stream that has brought the picture of a seek, or undefined if the browser had the
 * bytes. It needs a film in which each second has the same size.
 */
export function startOf({ part, ago }: Seek, size: number, starts: Start[]): Start | undefined {
  const byte = part * size
  return starts
    .filter(({ age_ms, offset }) => age_ms <= ago && Math.abs(offset - byte) < KEY_FRAME_WITHIN)
    .sort((a, b) => b.age_ms - a.age_ms)[0]
}
