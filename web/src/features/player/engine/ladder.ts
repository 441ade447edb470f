import { toastError } from '@/components/ui/toast'
import type { MediaFile } from '@/lib/media-file'
import { type Plan, readPlan, type Wish } from '@/lib/plan'
import { prefer, type Preferences, preferences } from '@/lib/preferences'
import { persist } from '../api/persist'
import {
  type Cause,
  DIRECT,
  type Fault,
  faultOf,
  type Method,
  type Step,
  stepFor,
  stepsOf,
} from '../core/ladder'

export interface LadderState {
  plan?: Plan
  /** The step that plays; undefined = the server has not answered yet, and the file plays directly. */
  step?: Step
  /** The quality that plays; undefined = the original. */
  quality?: number
  /** The latest failure that has led to another step. */
  fault?: Fault
}

/**
 * Until the page is closed, films skip steps whose decoder is missing, and Automatic does not
 * replace the version that the person has chosen last.
 */
export const remembered: { version?: number; faults: Fault[] } = { faults: [] }

const heightOf = (quality: Preferences['quality']) => (quality === 'original' ? undefined : quality)

/** Asks for the plan of a film, and chooses its step. */
export class Ladder {
  /** The first plan; undefined = it could not be read. */
  readonly planned: Promise<Plan | undefined>
  /** The kind of step that the person has forced. */
  forced?: Method

  private wishes: Wish = { quality: heightOf(preferences.get().quality) }
  private plan?: Plan
  private faults = [...remembered.faults]
  private asking?: AbortController

  constructor(
    private readonly file: MediaFile,
    private readonly signal: AbortSignal,
    private readonly tell: (state: LadderState) => void,
  ) {
    // The element starts to load first.
    this.planned = Promise.resolve()
      .then(() => this.ask(this.wishes))
      .catch(() => this.choose())
      .then(() => this.plan)
  }

  /** Asks for the plan again with other tracks or another quality. */
  async wish(change: Wish): Promise<void> {
    if ((await this.planned) === undefined) return
    const before = this.wishes
    // The next plan may not have that step.
    this.forced = undefined
    try {
      await this.ask({ ...before, ...change })
    } catch (error) {
      this.wishes = before
      toastError(error)
    }
  }

  /** Takes the person's choice for all films on this device. */
  chooseQuality(quality: Preferences['quality']): void {
    prefer({ quality })
    void this.wish({ quality: heightOf(quality) })
  }

  /** Takes the first step of a kind, also if it has failed, until the next wish. */
  force(kind: Method): void {
    this.forced = kind
    this.choose({ fault: undefined })
  }

  /** Takes the next step that may work after a failure, and reports whether there is one. */
  descend(cause: Cause): boolean {
    const { plan } = this
    // The server may have read the film meanwhile.
    if (plan?.probe === 'pending') void this.ask(this.wishes).catch(() => undefined)
    if (plan === undefined || this.forced) return false
    const fault = faultOf(plan, this.step, cause)
    if (stepFor(plan, [...this.faults, fault]) === undefined) return false
    this.faults.push(fault)
    const lacksDecoder = cause === 'no-picture' || cause === 'no-sound'
    if (lacksDecoder && ['direct', 'container'].includes(fault.step.kind))
      remembered.faults.push(fault)
    this.choose({ fault })
    return true
  }

  private get step(): Step {
    const { plan, forced } = this
    const steps = stepsOf(plan)
    if (forced) return steps.find(({ kind }) => kind === forced) ?? DIRECT
    return (plan && stepFor(plan, this.faults)) ?? steps.at(-1) ?? DIRECT
  }

  /** A later question replaces this one. */
  private async ask(wishes: Wish): Promise<void> {
    this.wishes = wishes
    this.asking?.abort()
    this.asking = new AbortController()
    const signal = AbortSignal.any([this.signal, this.asking.signal])
    try {
      this.plan = await persist(() => readPlan(this.file, wishes, signal), signal)
    } catch (error) {
      if (signal.aborted) return
      throw error
    }
    const offered = this.plan.qualities.some(({ height }) => height === wishes.quality)
    this.choose({ fault: undefined, quality: offered ? wishes.quality : undefined })
  }

  private choose(more?: LadderState): void {
    this.tell({ plan: this.plan, step: this.step, ...more })
  }
}
