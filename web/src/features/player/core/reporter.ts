import type { Schemas } from '@/lib/api.gen'

/** In ms. Elements tell their time four times a second, so at most 10 s pass between reports. */
const EVERY = 9_500

export interface Place {
  position: number
  /** NaN or 0 = not known yet. */
  duration: number
  ended: boolean
}

/**
 * Reports how far a film was watched: every 10 s of play and whenever `now` is called.
 * Nothing is said of a film that never played, and no place is saved twice. What counts as seen is
 * the server's decision.
 */
export class Reporter {
  private last = { at: -Infinity, position: -1, ended: false }
  private keptAlive = -Infinity

  constructor(
    private readonly send: (progress: Schemas['SaveProgress']) => void,
    private readonly clock: () => number,
  ) {}

  /** Call it while the film plays, as often as you like. */
  playing(place: Place): void {
    if (this.last.at === -Infinity) this.last.at = this.clock()
    else if (this.clock() - this.last.at >= EVERY) this.now(place)
  }

  /**
   * Call it while the film is open, as often as you like. The server fetches ahead only for a viewer
   * who is there, so this tells it when the film has begun, and every 10 s without a report.
   */
  open(place: Place): void {
    const quiet = this.clock() - Math.max(this.last.at, this.keptAlive)
    const begun = this.keptAlive === -Infinity
    if (this.last.at === -Infinity || (!begun && quiet < 10_000)) return
    this.keptAlive = this.clock()
    this.send({ ...this.reportOf(place), keepalive: true })
  }

  /** Pause, seek, end and leaving. */
  now(place: Place): void {
    const { at, position, ended } = this.last
    if (at === -Infinity || (place.position === position && (ended || !place.ended))) return
    this.last = { at: this.clock(), position: place.position, ended: place.ended }
    this.send(this.reportOf(place))
  }

  private reportOf({ position, duration, ended }: Place): Schemas['SaveProgress'] {
    return {
      position,
      duration: duration > 0 && Number.isFinite(duration) ? duration : null,
      ...(ended ? { completed: true } : {}),
      at: new Date(this.last.at).toISOString(),
    }
  }
}
