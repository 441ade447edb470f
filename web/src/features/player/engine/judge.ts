import type { Plan } from '@/lib/plan'
import { isHeavy, type Step } from '../core/ladder'
import type { Playback } from '../core/playback'
import {
  HEAVY_AFTER,
  motionVerdict,
  type MotionVerdict,
  type Sample,
  type Verdict,
  verdictOf,
} from '../core/verdict'
import { qualityOf, signsOf } from './signs'

/** Looks for the failures that an element does not report, during one load. A hidden tab may leave out the picture. */
export class Judge {
  private judged = false
  private samples: Sample[] = []

  constructor(private readonly media: HTMLMediaElement) {}

  /** Judges the first seconds. It is called whenever the film has moved. */
  tracks({ time, from }: Playback, plan: Plan | undefined, step?: Step): Verdict | undefined {
    if (this.judged || document.hidden) return undefined
    const known = plan?.probe === 'done'
    const sound = plan?.chosen_audio !== null && !step?.silent
    const expected = known ? { picture: plan.video !== null, sound } : {}
    const verdict = verdictOf(signsOf(this.media, time - from), expected)
    this.judged = time - from >= 3 || verdict !== undefined
    return verdict
  }

  /** Judges the motion. It is called once a second. A film that waits for bytes is not judged. */
  motion({ step, waiting }: Playback, plan: Plan): MotionVerdict | undefined {
    const { paused, seeking, readyState, currentTime, playbackRate } = this.media
    const shouldMove = step === 'here' && !waiting && !paused && !seeking && readyState > 2
    const quality = isHeavy(plan) ? qualityOf(this.media) : undefined
    const sample = {
      time: currentTime,
      frames: quality?.totalVideoFrames ?? 0,
      dropped: quality?.droppedVideoFrames ?? 0,
    }
    const steady = shouldMove && !document.hidden && playbackRate === 1
    this.samples = steady ? [...this.samples.slice(-HEAVY_AFTER), sample] : []
    return motionVerdict(this.samples)
  }
}
