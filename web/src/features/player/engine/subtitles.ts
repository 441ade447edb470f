import { toastError } from '@/components/ui/toast'
import { drawsPGS, pgs } from '@/lib/abilities'
import type { Schemas } from '@/lib/api.gen'
import type { MediaFile } from '@/lib/media-file'
import type { Plan } from '@/lib/plan'
import {
  chooseSubtitle,
  plannedSubtitle,
  readSubtitles,
  type Subtitle,
  subtitlesOf,
} from '@/lib/subtitles'
import { persist } from '../api/persist'
import type { Ladder } from './ladder'
import type { Timing, TimingState } from './subtitle-timing'

export interface SubtitleState extends TimingState {
  subtitles: Subtitle[]
  subtitle?: Subtitle
  /** It belongs on top of the film, and has the subtitles that the browser draws. */
  overlay?: HTMLElement
}

/** Reports whether a node must draw these subtitles into the picture. */
export const isBurntIn = (subtitle: Subtitle | undefined) =>
  subtitle?.kind === 'picture' || (subtitle?.kind === 'pgs' && !drawsPGS())

const loadDisplay = () => import('./subtitle-display')

/** Lists the subtitles beside a film and inside it, and shows the chosen ones until the signal is aborted. */
export class Subtitles {
  /** With a ticket, any node sends the tracks, also while none has the library. */
  ticket?: string

  private state: SubtitleState = { subtitles: [], delay: 0 }
  private files: Schemas['Subtitle'][] = []
  private plan?: Plan
  /** The plan from before this player asked for subtitles: it has the node's choice. */
  private automatic?: Plan
  private asked?: number
  /** What the person has chosen while this film played. */
  private picked?: { id?: string }
  /** The delays that the person has set while this film played, by the ids of their subtitles. */
  private readonly delays = new Map<string, Schemas['SubtitleDelay']>()
  private shown?: AbortController
  private timing?: Timing

  constructor(
    private readonly file: MediaFile,
    private readonly media: HTMLMediaElement,
    private readonly ladder: Ladder,
    private readonly signal: AbortSignal,
    private readonly tell: (state: SubtitleState) => void,
  ) {
    this.readFiles().catch(() => undefined)
  }

  async readFiles(): Promise<void> {
    this.files = await persist(() => readSubtitles(this.file, this.signal), this.signal)
    this.refresh()
  }

  /** Takes the newest plan. With another audio track, it may choose other subtitles. */
  follow(plan: Plan | undefined): void {
    if (plan === this.plan) return
    const isFirst = this.plan === undefined
    this.plan = plan
    if (this.asked === undefined) this.automatic = plan
    // Subtitles that were chosen before it lack their delay.
    this.refresh(isFirst)
    void this.askToBurn()
  }

  choose(subtitle: Subtitle | undefined): void {
    this.picked = { id: subtitle?.id }
    chooseSubtitle(this.file, subtitle).catch(toastError)
    this.refresh()
    void this.askToBurn()
  }

  delayBy(seconds: number): void {
    this.timing?.setDelay(this.state.delay + seconds)
  }

  private refresh(again = false): void {
    if (this.signal.aborted) return
    const subtitles = subtitlesOf(this.files, this.plan)
    const subtitle = this.picked
      ? subtitles.find(({ id }) => id === this.picked?.id)
      : plannedSubtitle(subtitles, this.automatic)
    // The page's node may be gone when a person chooses them.
    if (subtitles.length > 0) loadDisplay().catch(() => undefined)
    const isNew = subtitle?.id !== this.state.subtitle?.id
    this.change({ subtitles, subtitle })
    if (isNew || again) this.show(subtitle)
  }

  /** Asks for another plan if the node must begin or cease to draw subtitles into the picture. */
  private async askToBurn(): Promise<void> {
    const { subtitles, subtitle } = this.state
    const burnt = (one?: Subtitle) => (one && isBurntIn(one) ? one.track : undefined) ?? -1
    const planned = this.asked ?? burnt(plannedSubtitle(subtitles, this.plan))
    if (burnt(subtitle) === planned || this.signal.aborted) return
    this.asked = burnt(subtitle)
    await this.ladder.wish({ subtitle: this.asked })
  }

  private show(subtitle: Subtitle | undefined): void {
    this.shown?.abort()
    this.shown = new AbortController()
    this.timing = undefined
    this.change({ delay: 0, times: undefined, overlay: undefined })
    if (subtitle === undefined || isBurntIn(subtitle)) return
    const signal = AbortSignal.any([this.signal, this.shown.signal])
    const overlay = document.createElement(subtitle.kind === 'pgs' ? 'canvas' : 'div')
    this.change({ overlay })
    const onFailure = () => {
      pgs.failed = true
      this.asked ??= -1
      this.show(subtitle)
      void this.askToBurn()
    }
    // The menu must not say that they are on. The node still remembers the choice.
    const onLost = (error: unknown) => {
      if (signal.aborted) return
      toastError(error)
      this.picked = {}
      this.refresh()
    }
    loadDisplay().then(({ showSubtitle }) => {
      if (signal.aborted) return
      this.timing = showSubtitle(this.media, subtitle, signal, {
        file: this.file,
        plan: this.plan,
        delays: this.delays,
        tell: (state) => this.change(state),
        showAgain: () => this.show(subtitle),
        ticket: () => this.ticket,
        overlay,
        onFailure,
        onLost,
      })
    }, onLost)
  }

  private change(change: Partial<SubtitleState>): void {
    this.tell((this.state = { ...this.state, ...change }))
  }
}
