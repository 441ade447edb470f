import { PieceSize } from '../core/piece-size'
import { Speed } from '../core/speed'

/**
 * So many requests of uploads run at once. With HTTP/1.1 a browser has 6 connections for a server:
 * the event stream needs one, and the screens or a film need two.
 */
export const CONNECTIONS = 3

/** What all running uploads of a page share: the connections, and what is known about their speed. */
export class Line {
  readonly pieceSize = new PieceSize()
  readonly speed = new Speed(performance.now())
  /** The pause that the server keeps between posts; 0 = none. */
  secondsPerPost = 0

  private busy = 0
  private readonly waiting: (() => void)[] = []

  /** `isShared` reports whether another tab needs the browser's connections too. */
  constructor(private readonly isShared: () => boolean) {}

  /** Runs a request when a connection is free, in the order of the calls. */
  async use<T>(signal: AbortSignal, request: () => Promise<T>): Promise<T> {
    await new Promise<void>((resolve) => {
      this.waiting.push(resolve)
      this.admit()
    })
    try {
      signal.throwIfAborted()
      return await request()
    } finally {
      this.busy--
      this.admit()
    }
  }

  private admit(): void {
    while (this.waiting.length > 0 && this.busy < (this.isShared() ? 1 : CONNECTIONS)) {
      this.busy++
      this.waiting.shift()?.()
    }
  }
}
