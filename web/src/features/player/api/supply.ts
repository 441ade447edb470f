import { isNotFound } from '@/lib/api-error'
import { call } from '@/lib/http'
import { pause } from '@/lib/pause'
import { isWhole, type Supply, SupplyMeter } from '../core/supply'

/** In ms: how often the server is asked, also about a file that is cached completely. */
const EVERY = 3_000
const WHOLE_EVERY = 30_000
const ANSWER_WITHIN = 5_000

/** Asks the server what it has of a file, and passes each answer on; undefined = there was none. */
export class SupplyWatch {
  private readonly meter = new SupplyMeter()
  private gone = false

  constructor(
    private readonly id: number,
    private readonly signal: AbortSignal,
    private readonly tell: (supply: Supply | undefined) => void,
  ) {}

  async read(): Promise<Supply | undefined> {
    const { id, signal } = this
    if (this.gone) return undefined
    let supply: Supply | undefined
    try {
      const input = { path: { id }, signal, within: ANSWER_WITHIN }
      supply = this.meter.add(await call('GET /api/files/{id}/cached', input), performance.now())
    } catch (error) {
      this.gone = isNotFound(error)
    }
    if (!signal.aborted) this.tell(supply)
    return supply
  }

  /** Reads again and again, until the signal. */
  async follow(): Promise<void> {
    while (!this.signal.aborted && !this.gone) {
      const supply = await this.read()
      await pause(supply && isWhole(supply) ? WHOLE_EVERY : EVERY, this.signal).catch(
        () => undefined,
      )
    }
  }
}
