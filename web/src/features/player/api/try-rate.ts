import { readPieces, request } from '@/lib/http'
import type { Supply } from '../core/supply'

/** In seconds: a longer pause within an answer is an outage, and says nothing about the line's rate. */
const LONGEST_PAUSE = 2

/** Counts what some answers bring, and for how long they are arriving. A node sends only finished segments. */
export class Arrivals {
  bits = 0
  seconds = 0

  readonly count = (response: Response): void => {
    let last = performance.now()
    readPieces(response.clone(), ({ length }) => {
      const seconds = (performance.now() - last) / 1_000
      last = performance.now()
      this.bits += 8 * length
      if (seconds < LONGEST_PAUSE) this.seconds += seconds
    }).catch(() => undefined)
  }
}

/** In ms: a trial takes the line from the film for at most so long. */
const TRIAL = 2_000

/** Downloads cached bytes of a file, and returns their rate in bits a second. It is 0 if that fails. */
export async function tryRate(path: string, { ranges }: Supply, wanted: number): Promise<number> {
  const [range] = [...ranges].sort((a, b) => b.end - b.start - (a.end - a.start))
  if (range === undefined) return 0
  const end = Math.min(range.end, range.start + Math.ceil((wanted * TRIAL) / 8_000))
  const headers = { Range: `bytes=${range.start}-${end - 1}` }
  const ended = new AbortController()
  let timer = setTimeout(() => ended.abort(), TRIAL)
  let [bytes, began] = [0, 0]
  try {
    const response = await request(path, { headers, cache: 'no-store', signal: ended.signal }, {})
    clearTimeout(timer)
    timer = setTimeout(() => ended.abort(), TRIAL)
    began = performance.now()
    await readPieces(response, ({ length }) => (bytes += length))
  } catch {
    // What has arrived so far counts.
  }
  clearTimeout(timer)
  return (8_000 * bytes) / Math.max(1, performance.now() - began)
}
