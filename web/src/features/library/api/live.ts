import type { QueryClient } from '@tanstack/react-query'
import type { Schemas } from '@/lib/api.gen'
import { libraryKey, refreshLibrary } from '@/lib/library-key'
import { withPosition } from '../core/position'
import { homeQuery } from './home'

/** Events that come together cause one reading, and events that keep coming one a second. */
const TOGETHER = 150
const KEEP_COMING = 1_000
/** In seconds: from this position on, the server resumes a file. */
const STARTED = 10
/** In ms: a player reports its position more often than this. */
const STILL_PLAYING = 60_000

/**
 * Reads what the screen shows again when the library has changed, because only the server knows the order of a list.
 * That is a few pages at most.
 */
export class LiveLibrary {
  private changed = false
  private timer?: ReturnType<typeof setTimeout>
  /** The files that are playing, each with the time of its last position. */
  private readonly playing = new Map<number, number>()

  constructor(private readonly client: QueryClient) {}

  onChange(): void {
    this.changed = true
    this.timer ??= setTimeout(() => void this.read(), TOGETHER)
  }

  /**
   * The start and the end of a file change lists and counts. Between them only its position
   * changes, and the cards get that from the event.
   */
  onProgress({ file_id, position, completed, start_at }: Schemas['Progress']): void {
    const now = Date.now()
    for (const [id, at] of this.playing) if (now - at > STILL_PLAYING) this.playing.delete(id)
    const played = this.playing.delete(file_id)
    // In a second viewing, the file is watched and has a place.
    const plays = completed ? start_at > 0 : position >= STARTED
    if (plays) this.playing.set(file_id, now)
    if (!played || !plays) {
      this.onChange()
      return
    }
    for (const query of this.client.getQueryCache().findAll({ queryKey: libraryKey })) {
      const data = withPosition(query.state.data, file_id, Math.floor(position))
      // setQueryData would also mark data that is out of date as fresh.
      if (data !== query.state.data) query.setState({ data })
    }
    // The position also decides which row of Home has the file.
    void this.client.invalidateQueries(homeQuery, { cancelRefetch: false })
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
