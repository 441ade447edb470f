import { PATIENCE, type Playback, STEADY } from './playback'

export type Activity = 'loading' | 'playing' | 'paused' | 'stalled' | 'stopped'

/** In ms. The node forgets a player that is silent for three times as long. */
const REPEAT = 10_000

function activityOf(state: Playback): Activity {
  const { step, time } = state
  if (state.ended || step === 'failed') return 'stopped'
  if (!state.playing) return 'paused'
  if (!state.waiting) return 'playing'
  if (time < state.from + STEADY) return 'loading'
  // With bytes in its buffer, the element waits for its decoder.
  if (step === 'here' && state.buffered >= time + PATIENCE) return 'playing'
  return step === 'loading' ? 'loading' : 'stalled'
}

/** Tells the node what a player does, so that administrators see its stalls. The answers say why it waits. */
export class ActivityReporter {
  private last: Activity = 'stopped'
  private sentAt = 0
  private from = 0
  private unanswered = 0

  constructor(
    private readonly film: boolean,
    private readonly send: (activity: Activity) => Promise<unknown>,
    private readonly now = () => performance.now(),
  ) {}

  /** Called once a second. */
  tick(state: Playback): void {
    const activity = activityOf(state)
    // Many seeks in a row are not one long wait.
    const seeksAgain = activity === 'loading' && this.last === activity && state.from !== this.from
    this.from = state.from
    const waits = (activity === 'loading' || activity === 'stalled') && state.step !== 'lost'
    // A song that is loaded ahead has not begun. A film may wait for a click, because the browser has refused to start it.
    if (this.film || activity !== 'paused' || this.last !== 'stopped')
      this.tell(seeksAgain ? 'playing' : activity, waits && this.unanswered === 0)
  }

  stop(): void {
    this.tell('stopped')
  }

  private tell(activity: Activity, asksAgain = false): void {
    const repeats = activity !== 'stopped' && (asksAgain || this.now() >= this.sentAt + REPEAT)
    if (activity === this.last && !repeats) return
    this.last = activity
    this.sentAt = this.now()
    this.unanswered++
    void this.send(activity).finally(() => this.unanswered--)
  }
}
