import { read } from '@/lib/http'
import { Store } from '@/lib/store'

/** A film has at most so many previews, which bounds their memory and the node's work. */
const MOST = 300
/** In seconds: keyframes are seldom closer. */
const CLOSEST = 2
const ANSWER_WITHIN = 10_000

/** Loads the small pictures of the seek bar, one at a time. It skips positions that were passed meanwhile. */
export class Previews {
  /** The address of the last picture that was asked for; undefined = the nodes have none there. */
  readonly shown = new Store<string | undefined>(undefined)

  private readonly pictures = new Map<number, string>()
  private wanted?: number
  private loading = false

  constructor(
    private readonly id: number,
    private readonly signal: AbortSignal,
  ) {
    signal.addEventListener('abort', () => this.pictures.forEach((url) => URL.revokeObjectURL(url)))
  }

  show(time: number, duration: number): void {
    const distance = Math.max(CLOSEST, Math.ceil(duration / MOST))
    const second = Math.floor(time / distance) * distance
    if (second === this.wanted) return
    this.wanted = second
    if (!this.loading) void this.follow()
  }

  hide(): void {
    this.wanted = undefined
    this.shown.set(undefined)
  }

  private async follow(): Promise<void> {
    this.loading = true
    for (let second; this.wanted !== undefined && this.wanted !== second;) {
      second = this.wanted
      const picture = this.pictures.get(second) ?? (await this.load(second).catch(() => undefined))
      this.shown.set(this.isWanted() ? picture : undefined)
    }
    this.loading = false
  }

  private isWanted(): boolean {
    return this.wanted !== undefined
  }

  private async load(second: number): Promise<string | undefined> {
    const signal = AbortSignal.any([this.signal, AbortSignal.timeout(ANSWER_WITHIN)])
    const jpeg = await (await read(`/api/files/${this.id}/previews/${second}`, signal)).blob()
    if (jpeg.size === 0 || signal.aborted) return undefined
    this.pictures.set(second, URL.createObjectURL(jpeg))
    return this.pictures.get(second)
  }
}
