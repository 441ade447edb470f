import { bufferedEnd } from './reading'

/** In ms: seeks that follow each other within this time belong to one series of skips. */
const SERIES = 250

/**
 * Moves an element to the places that the person chooses. When a series of skips leaves the buffer,
 * the element stands still, and goes only to the last place. If Chromium is waiting for bytes of
 * an MKV, it first reads on to the next keyframe, and so each place on the way would cost seconds.
 */
export class Seeker {
  /** The place that the element will go to when the series has ended. */
  aim: number | undefined
  /** The element's speed before it was stopped. */
  private speed = 1
  private series: ReturnType<typeof setTimeout> | undefined

  constructor(
    private readonly media: Pick<HTMLMediaElement, 'currentTime' | 'buffered' | 'playbackRate'>,
  ) {}

  seek(to: number): void {
    const waits = this.series !== undefined && bufferedEnd(this.media.buffered, to) <= to
    if (waits && this.aim === undefined) {
      this.speed = this.media.playbackRate
      this.media.playbackRate = 0
    }
    if (waits) {
      clearTimeout(this.series)
      this.aim = to
    } else {
      this.cancel()
      this.media.currentTime = to
    }
    this.series = setTimeout(() => {
      if (this.aim !== undefined) this.media.currentTime = this.aim
      this.cancel()
    }, SERIES)
  }

  /** Ends the series without a further seek. */
  cancel(): void {
    clearTimeout(this.series)
    if (this.aim !== undefined) this.media.playbackRate ||= this.speed
    this.aim = this.series = undefined
  }
}
