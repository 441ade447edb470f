/** In ms. The speed is the mean over this time, because bytes leave the browser in bursts. */
const OVER = 30_000

/** Measures how fast bytes are sent. Times are in ms. */
export class Speed {
  private samples: { at: number; bytes: number }[] = []

  constructor(private readonly since: number) {}

  add(bytes: number, now: number): void {
    const last = this.samples.at(-1)
    if (last && now - last.at < 1_000) last.bytes += bytes
    else this.samples = [...this.recent(now), { at: now, bytes }]
  }

  /** Returns bytes per second; 0 = not known. */
  at(now: number): number {
    const took = Math.min(now - this.since, OVER)
    const bytes = this.recent(now).reduce((sum, sample) => sum + sample.bytes, 0)
    return took < 1_000 ? 0 : (1_000 * bytes) / took
  }

  private recent(now: number) {
    return this.samples.filter(({ at }) => now - at < OVER)
  }
}
