import { Store } from '@/lib/store'

/** Minutes of listening, or the end of the chapter or the song. */
export type SleepAfter = number | 'chapter'

/** Pauses audio after a time. Only the time in which it plays counts. */
export class SleepTimer {
  readonly choice = new Store<SleepAfter | undefined>(undefined)
  /** In ms. */
  private left = 0
  private playingSince?: number

  constructor(private readonly clock: () => number) {}

  get minutesLeft(): number {
    return Math.ceil(this.left / 60_000)
  }

  set(after?: SleepAfter): void {
    this.left = typeof after === 'number' ? after * 60_000 : Infinity
    this.playingSince = undefined
    this.choice.set(after)
  }

  /** Call it at each change of the player. It returns true once, when the player must pause. */
  isDue(playing: boolean, chapterEnded: boolean): boolean {
    const [after, now] = [this.choice.get(), this.clock()]
    if (after === undefined) return false
    this.left -= now - (this.playingSince ?? now)
    this.playingSince = playing ? now : undefined
    const due = after === 'chapter' ? chapterEnded : this.left <= 0
    if (due) this.set()
    return due
  }
}
