import { bufferedEnd } from './reading'

/** In ms: seeks that follow each other within this time belong to one series of skips. */
const SERIES = 250

/**
 * Moves an element to the places that the person chooses. In a series of skips, it leaves out the
 * places that the element would have to load, except the last one. Chromium cannot leave such a
 * seek in an MKV before it has read on to the next keyframe.
 */
export class Seeker {
  /** The place that the element will go to when the series has ended. */
  aim: number | undefined
  private series: ReturnType<typeof setTimeout> | undefined

  constructor(private readonly media: Pick<HTMLMediaElement, 'currentTime' | 'buffered'>) {}

  seek(to: number): void {
    const waits = this.series !== undefined && bufferedEnd(this.media.buffered, to) <= to
    this.cancel()
    if (waits) this.aim = to
    else this.media.currentTime = to
    this.series = setTimeout(() => {
      if (this.aim !== undefined) this.media.currentTime = this.aim
      this.cancel()
    }, SERIES)
  }

  /** Ends the series without a further seek. */
  cancel(): void {
    clearTimeout(this.series)
    this.aim = this.series = undefined
  }
}
