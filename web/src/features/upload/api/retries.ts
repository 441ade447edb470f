import { ApiError, isTransient, restOf } from '@/lib/api-error'
import { pause, retryPause } from '@/lib/pause'

/** An upload fails after so many failures in a row, which takes at least five minutes. */
const MOST_FAILURES = 40

export const hasStatus = (error: unknown, ...statuses: number[]) =>
  error instanceof ApiError && statuses.includes(error.status)

/** Reports whether the network has changed a request, so that it must be sent again. */
const isDamaged = (error: unknown) => error instanceof ApiError && error.code === 'wrong_checksum'

/** Waits between the attempts of one job. */
export class Retries {
  private failures = 0

  constructor(
    private readonly signal: AbortSignal,
    private readonly onWait: (why: unknown) => void,
  ) {}

  /** Returns when the next attempt may begin. Throws the error if none would help. */
  async after(error: unknown): Promise<void> {
    this.signal.throwIfAborted()
    const mayPass = isTransient(error) || hasStatus(error, 408) || isDamaged(error)
    if (!mayPass || this.failures >= MOST_FAILURES) throw error
    this.onWait(error)
    await pause(Math.max(retryPause(this.failures++), restOf(error)), this.signal)
  }

  /** Repeats a request until it succeeds. */
  async of<T>(request: () => Promise<T>): Promise<T> {
    this.reset()
    for (;;) {
      try {
        return await request()
      } catch (error) {
        await this.after(error)
      }
    }
  }

  /** Notes that the job has made progress. */
  reset(): void {
    this.failures = 0
  }
}
