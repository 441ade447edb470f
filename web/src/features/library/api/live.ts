import type { QueryClient } from '@tanstack/react-query'
import { refreshLibrary } from '@/lib/library-key'

/** Events that come together cause one reading, and events that keep coming one a second. */
const TOGETHER = 150
const KEEP_COMING = 1_000

/** Reads what the screen shows again when the library has changed. That is a few pages at most. */
export class LiveLibrary {
  private changed = false
  private timer?: ReturnType<typeof setTimeout>

  constructor(private readonly client: QueryClient) {}

  onChange(): void {
    this.changed = true
    this.timer ??= setTimeout(() => void this.read(), TOGETHER)
  }

  stop(): void {
    clearTimeout(this.timer)
    this.changed = false
  }

  /** One reading after the other, so that none is cancelled by the next. */
  private async read(): Promise<void> {
    this.changed = false
    // A first request that is under way is not repeated by this, and may be older than the change.
    const underWay = this.client.isFetching({ predicate: ({ state }) => state.data === undefined })
    await refreshLibrary(this.client)
    this.timer = undefined
    if (this.isBehind(underWay)) this.timer = setTimeout(() => void this.read(), KEEP_COMING)
  }

  private isBehind(underWay: number): boolean {
    return this.changed || underWay > 0
  }
}
