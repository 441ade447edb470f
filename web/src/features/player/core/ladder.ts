import type { Plan } from '@/lib/plan'
import type { Playback } from './playback'
import { isUnplayable, lacksConverter } from './recovery'
import type { MotionVerdict, Verdict } from './verdict'

export type Method = 'direct' | 'container' | 'sound' | 'picture'

/** One way to play a film. Only a converted film has a version. */
export interface Step {
  kind: Method
  version: string | null
  reason?: string
  /** It plays with the fault that the reason names. */
  flawed?: boolean
  /** That fault is that it has no sound. */
  silent?: boolean
  /** The limit of a converted picture, in bits a second. */
  bitrate?: number
}

export const DIRECT: Step = { kind: 'direct', version: null }

/** Returns the seconds that the player subtracts from the times in a version's segments. */
export const offsetOf = (version: string) => (version.endsWith('-zero') ? 0 : 10)

/** Why a step does not work. */
export type Cause = Verdict | MotionVerdict | 'cannot-decode' | 'damaged' | 'not-converted' | 'busy'

/** A step that has failed with a format. */
export interface Fault {
  step: Step
  cause: Cause
  format: string
}

/** Returns the steps that the player can take. Without a plan, it tries the file. */
export function stepsOf(plan: Plan | undefined): Step[] {
  const steps = plan?.steps.flatMap(({ kind, ...rest }) =>
    kind === 'external' ? [] : [{ kind, ...rest }],
  )
  return steps ?? [DIRECT]
}

/** Returns the failure of a step that a change of the player's state shows. A film that has begun waits for a converter. */
export function causeOfChange(
  before: Playback,
  { trouble, why, opened }: Playback,
): Cause | undefined {
  if (trouble !== before.trouble && isUnplayable(trouble)) return trouble
  return why !== before.why && lacksConverter(why) && !opened ? 'busy' : undefined
}

export function faultOf(plan: Plan, step: Step, cause: Cause): Fault {
  return { step, cause, format: formatOf(plan, cause) }
}

/** Returns the cheapest step that none of the faults rules out. */
export function stepFor(plan: Plan, faults: Fault[]): Step | undefined {
  const relevant = faults.filter(({ cause, format }) => format === formatOf(plan, cause))
  return stepsOf(plan).find((step) => !relevant.some((fault) => rulesOut(fault, step)))
}

/** A track fails in the same way in each step that copies it, or that converts it in the same way. */
function rulesOut({ step: failed, cause }: Fault, { kind, version }: Step): boolean {
  if (version === failed.version) return true
  switch (cause) {
    case 'busy':
      return kind === 'picture' || kind === failed.kind
    case 'no-picture':
    case 'too-heavy':
      return kind !== 'picture' || failed.kind === 'picture'
    case 'no-sound':
      return kind === 'picture' ? failed.kind === 'sound' : kind !== 'sound'
    default:
      return false
  }
}

/** Names the parts of a film that a cause is about. */
function formatOf({ container, video, audio, chosen_audio }: Plan, cause: Cause): string {
  const picture = [video?.codec, video?.bit_depth, video?.height]
  const sound = [audio[chosen_audio ?? -1]?.codec]
  if (cause === 'no-sound') return [container, ...sound].join()
  if (cause === 'no-picture' || cause === 'too-heavy') return [container, ...picture].join()
  return [container, ...picture, ...sound].join()
}

/** Reports whether a converted picture would be easier to decode. Otherwise a device is only busy. */
export function isHeavy({ video }: Plan): boolean {
  if (!video) return false
  return video.width * video.height > (video.codec === 'h264' ? 2048 * 1152 : 1280 * 720)
}
