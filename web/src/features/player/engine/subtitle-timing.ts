import type { MenuItem } from '@/components/ui/menu-panel'
import { toast, toastError, toasts } from '@/components/ui/toast'
import type { Schemas } from '@/lib/api.gen'
import type { MediaFile } from '@/lib/media-file'
import { chooseTracks, type Plan } from '@/lib/plan'
import { preferences } from '@/lib/preferences'
import type { Subtitle } from '@/lib/subtitles'
import { trackTexts } from '@/lib/texts/player'
import { shownTexts as texts } from '@/lib/texts/subtitles'
import type { SetDelay } from './subtitle-track'

type Delay = Schemas['SubtitleDelay']

export interface TimingState {
  /** Subtitles appear so many seconds later than the film or their file says. */
  delay: number
  /** What the menu says and offers about the times of the subtitles on the screen. */
  times?: { corrected: boolean; note?: string; offers: MenuItem[] }
}

export interface TimingOptions {
  file: MediaFile
  plan?: Plan
  /** What the person has set while the film played. It is newer than the plan. */
  delays: Map<string, Delay>
  tell: (state: TimingState) => void
  /** The subtitles must be loaded again, with other times. */
  showAgain: () => void
}

/** A delay is saved when it has not changed for so many ms. */
const SAVE_AFTER = 1_000
/** A node that lacked the film's index is asked once more after so many ms. */
const ASK_AFTER = 5_000
/** The delays for whose timing it was asked again. */
const askedAgain = new WeakSet<Delay>()
/** The node stores no longer delay, in seconds. */
const LONGEST = 3_600

/** Applies and saves the delay of one subtitle until the signal is aborted. A delay counts only for the timing on which it was set. */
export class Timing {
  /** It moves the lines on the screen. */
  onDelay?: SetDelay

  private stored?: Delay
  /** The header Subtitle-Timing of what is shown. null = it has none, undefined = it has not arrived. */
  private shown?: string | null
  private unsaved?: ReturnType<typeof setTimeout>
  private offer?: { label: string; run: () => void }
  private readonly viewer = preferences.get().viewer

  constructor(
    private readonly subtitle: Subtitle,
    private readonly signal: AbortSignal,
    private readonly options: TimingOptions,
  ) {
    this.stored = options.delays.get(subtitle.id) ?? this.among(options.plan?.delays)
    signal.addEventListener('abort', () => {
      this.save()
      this.withdrawOffer()
    })
    // A phone may end a hidden page without another event.
    document.addEventListener('visibilitychange', () => this.save(true), { signal })
    window.addEventListener('pagehide', () => this.save(true), { signal })
  }

  /** The address of a subtitle file, with the times that the person wants. */
  get url(): string | undefined {
    const { file, url } = this.subtitle
    return url && this.stored?.original ? `/api/subtitles/${file}` : url
  }

  /** Takes the timing of the subtitles that have arrived. */
  begin(timing: string | null): void {
    if (this.signal.aborted) return
    this.shown = timing
    const other = this.stored ? undefined : this.among(this.options.plan?.offered_delays)
    // The node may have made the correction here that the person has made there.
    if (other?.seconds && !other.timing === !timing) {
      const delay = trackTexts.delayed(other.seconds)
      this.offer = { label: texts.useDelay(delay), run: () => this.setDelay(other.seconds) }
      toast({ text: texts.otherDelay(delay), action: { ...this.offer, label: texts.use } })
    }
    if (timing === null) this.awaitCorrection()
    this.apply()
  }

  /** The node sends the original times while Telegram is slow. A delay that was set on corrected times tells that it has some. */
  private awaitCorrection(): void {
    const { stored, signal } = this
    if (!stored?.timing || stored.original || askedAgain.has(stored)) return
    askedAgain.add(stored)
    setTimeout(() => {
      if (!signal.aborted && this.stored === stored) this.options.showAgain()
    }, ASK_AFTER)
  }

  setDelay(wanted: number): void {
    if (this.shown === undefined || this.signal.aborted) return
    const seconds = Math.round(Math.max(-LONGEST, Math.min(wanted, LONGEST)) * 100) / 100
    this.store({ seconds, timing: this.shown ?? undefined })
    this.withdrawOffer()
    this.apply()
  }

  private among(delays?: Delay[]): Delay | undefined {
    const { track, file } = this.subtitle
    return delays?.find((one) => one.subtitle === track && one.subtitle_file === file)
  }

  private apply(): void {
    const { stored, shown, offer } = this
    const delay = stored && (stored.timing ?? null) === shown ? stored.seconds : 0
    const original = stored?.original === true
    const note = original ? texts.uncorrected : shown ? texts.corrected : undefined
    const offers: MenuItem[] = offer ? [{ label: offer.label, onSelect: offer.run }] : []
    if (note)
      offers.push({
        label: original ? texts.useCorrected : texts.useOriginal,
        onSelect: () => {
          // The delay keeps its timing, so it applies again on the way back.
          this.store({ original: !original })
          this.options.showAgain()
        },
      })
    this.onDelay?.(delay)
    this.options.tell({ delay, times: { corrected: Boolean(shown), note, offers } })
  }

  private withdrawOffer(): void {
    const { offer } = this
    if (offer) toasts.set(toasts.get().filter(({ action }) => action?.run !== offer.run))
    this.offer = undefined
  }

  private store(change: Partial<Delay>): void {
    const { id, track, file } = this.subtitle
    this.stored = { subtitle: track, subtitle_file: file, seconds: 0, ...this.stored, ...change }
    this.options.delays.set(id, this.stored)
    clearTimeout(this.unsaved)
    this.unsaved = setTimeout(() => this.save(), SAVE_AFTER)
  }

  private save(closing = false): void {
    if (this.unsaved === undefined) return
    clearTimeout(this.unsaved)
    this.unsaved = undefined
    const { viewer, stored } = this
    chooseTracks(this.options.file, { delay: stored }, { viewer, closing }).catch(toastError)
  }
}
