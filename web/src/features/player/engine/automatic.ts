import { toast } from '@/components/ui/toast'
import type { MediaFile } from '@/lib/media-file'
import { preferences } from '@/lib/preferences'
import { automaticTexts as texts } from '@/lib/texts/automatic'
import { slowTexts } from '@/lib/texts/player'
import { rememberedRate, rememberRate } from '../api/line-rate'
import { Arrivals, tryRate } from '../api/try-rate'
import {
  AMPLE,
  fitting,
  nodesAreAhead,
  Patience,
  RateMeter,
  type Rung,
  runsOut,
} from '../core/automatic'
import { slowWay, startOf } from '../core/playback'
import { lacksConverter } from '../core/recovery'
import { isLineTooSlow, lineRate } from '../core/supply'
import type { Film } from './film'
import { remembered } from './ladder'
import { load, unload } from './loaded'
import { listenToMediaKeys } from './media-keys'
import { followNewerPlace } from './newer-place'
import { type Loaded, player } from './player'
import { readingOf } from './reading'

/** A film that has stepped down checks its lines every so many seconds of playing. */
const CHECK_EVERY = 30

/** Fits a film that has just been opened to the remembered line, and then follows the lines until it is left. */
export async function adapt(film: Film): Promise<void> {
  const loaded = player.current.get()
  if (loaded?.film === film) await new Automatic(loaded.file).begin()
}

/** The quality "Automatic". It outlives the changes of version that it makes. Rates are in bits a second. */
class Automatic {
  private readonly meter = new RateMeter()
  private readonly arrivals = new Arrivals()
  private readonly patience = new Patience()
  /** The rates of the viewer's line and of that to Telegram, if they have been too low. */
  private line = rememberedRate()
  private telegram = Infinity
  /** The bitrate of each file that has played without a lower quality. A device may need it converted all the same. */
  private readonly bitrates = new Map<number, number>()
  /** The steps that have not played. */
  private readonly failed: Rung[] = []
  /** What had arrived a second ago. `from` changes with each load and seek. */
  private last?: { from: number; bits: number; seconds: number }
  /** The seconds in which the film has played well, and those in which it was too slow and had no quality to take. */
  private played = 0
  private slow = 0
  /** A step or a check is under way. */
  private busy = false

  constructor(private readonly file: MediaFile) {}

  async begin(): Promise<void> {
    const clock = setInterval(() => this.act(() => this.tick()), 1_000)
    const stops = [
      player.state.subscribe(() => {
        // The engine first finishes its own step.
        if (slowWay(player.state.get())) queueMicrotask(() => this.act(() => this.afterStalls()))
      }),
      preferences.subscribe(() => {
        const { file, source } = this
        if (preferences.get().quality === 'original' && source.id !== file.id)
          void this.play({ file: file.id })
      }),
      player.current.subscribe(() => {
        if (this.loaded) return
        clearInterval(clock)
        for (const stop of stops) stop()
      }),
    ]
    if (this.line === Infinity) {
      if (preferences.get().slowLine) rememberRate(Infinity) // so that the next film does not wait for this
    } else if (this.isOn) await this.fit()
  }

  private get loaded(): Loaded | undefined {
    const loaded = player.current.get()
    return loaded?.file === this.file ? loaded : undefined
  }

  private get source(): MediaFile {
    return this.loaded?.film?.source ?? this.file
  }

  private get isOn(): boolean {
    const ladder = this.loaded?.film?.ladder
    return preferences.get().quality === undefined && ladder !== undefined && !ladder.forced
  }

  private get files(): MediaFile[] {
    const { versions, subtitle, delay } = player.film.get()
    const { source } = this
    // Another version would lose the delay, and may lack the subtitles inside this one.
    const needsOwn = subtitle?.track !== undefined || remembered.version === source.id
    if (delay !== 0 || (needsOwn && source.id === this.file.id)) return [source]
    const smaller = versions.filter((one) => one.smaller)
    return [this.file, ...smaller.map(({ file }) => file).sort((a, b) => b.file_size - a.file_size)]
  }

  private sizeRate({ file_size, duration }: MediaFile): number {
    return (8 * file_size) / (player.state.get().duration || (duration ?? Infinity))
  }

  /** Returns what can play while Telegram sends a rate, the best first, and which of it plays now. */
  private rungs(telegram = this.telegram): { all: Rung[]; now?: Rung } {
    const { plan, quality, step } = player.film.get()
    const { source } = this
    if (step && quality === undefined)
      this.bitrates.set(source.id, step.bitrate ?? this.sizeRate(source))
    const sizes = this.files.map((one) => ({ file: one.id, bitrate: this.sizeRate(one) }))
    const largest = fitting(sizes, telegram / player.state.get().speed)
    const files = sizes.map(({ file, bitrate }) => ({
      file,
      bitrate: this.bitrates.get(file) ?? bitrate,
    }))
    const qualities = (plan?.qualities ?? []).map(({ height, bitrate }) => ({
      file: source.id,
      quality: height,
      bitrate,
    }))
    const rungs: Rung[] = [...files, ...qualities]
    const arrives = sizes.slice(largest && sizes.indexOf(largest)).map(({ file }) => file)
    const helps = ({ file, quality, bitrate }: Rung) =>
      arrives.includes(file) &&
      (quality === undefined || bitrate < (this.bitrates.get(file) ?? Infinity)) &&
      !this.failed.some((one) => one.file === file && (!one.quality || quality))
    return {
      all: rungs.filter(helps),
      now: rungs.find((one) => one.file === source.id && one.quality === quality),
    }
  }

  private get best(): Rung | undefined {
    return fitting(this.rungs().all, this.line / player.state.get().speed)
  }

  private act(action: () => Promise<void>): void {
    const { playing, trouble, why } = player.state.get()
    if (this.busy) return
    const fails = trouble !== undefined || lacksConverter(why)
    this.busy = (playing || fails) && this.isOn
    if (this.busy) void (fails ? this.takeBack() : action()).finally(() => (this.busy = false))
    else this.forgetSamples()
  }

  /** A film that stutters is better than a step that does not play. */
  private async takeBack(): Promise<void> {
    const { now } = this.rungs()
    if (!now || (now.file === this.file.id && now.quality === undefined)) return
    this.failed.push(now)
    await this.play(this.best ?? { file: this.file.id })
    await this.fit() // a file's qualities are known only when it plays
  }

  private async tick(): Promise<void> {
    const [state, loaded, { now }] = [player.state.get(), this.loaded, this.rungs()]
    if (!loaded?.film || !now) return
    this.measure(loaded, now.bitrate)
    const { rate } = this.meter
    if (rate === undefined || !runsOut(state, rate, now.bitrate)) {
      if (!state.waiting && ++this.played % CHECK_EVERY === 0) await this.check()
    } else if (loaded.engine.segments || nodesAreAhead(loaded.film.keyframes, state, rate)) {
      rememberRate((this.line = rate))
      // A converter may have come since the film began.
      const lacksQualities = !player.film.get().plan?.qualities.length
      if (lacksQualities && this.slow++ % CHECK_EVERY === 0) await loaded.film.ladder.wish({})
      await this.fit()
    } else if (state.supply && isLineTooSlow(state.supply, state)) await this.relieveTelegram()
  }

  /** An element does not tell its bytes, but its buffer grows with them while it loads. */
  private measure({ media, engine }: Loaded, bitrate: number): void {
    const { step, from, waiting } = engine.state
    const loads = step === 'here' && (waiting || media.networkState === media.NETWORK_LOADING)
    const isDirect = player.film.get().step?.version === null
    const bits = (readingOf(media).buffered ?? 0) * bitrate
    if (engine.segments) engine.segments.onAnswer = this.arrivals.count
    const total = engine.segments
      ? this.arrivals
      : isDirect && loads && { bits, seconds: performance.now() / 1e3 }
    if (total && this.last?.from === from)
      this.meter.add(total.bits - this.last.bits, total.seconds - this.last.seconds)
    else this.meter.clear()
    this.last = total ? { from, bits: total.bits, seconds: total.seconds } : undefined
  }

  private forgetSamples(): void {
    this.last = undefined
    this.meter.clear()
  }

  /** Stalls also show what no rate does: a line that is a little too slow, and a slow converter. */
  private async afterStalls(): Promise<void> {
    const way = slowWay(player.state.get())
    const { all, now } = this.rungs()
    if (way === 'telegram') return this.relieveTelegram()
    const lower = way && now && all.find(({ bitrate }) => bitrate < now.bitrate)
    if (!lower) return
    const converts = player.film.get().step?.kind === 'picture'
    this.line = Math.min(this.line, now.bitrate)
    if (!converts) rememberRate(this.line)
    await this.stepDown(lower, converts)
  }

  /** A conversion reads the same bytes from Telegram, so only another file helps. */
  private async relieveTelegram(): Promise<void> {
    const { supply } = player.state.get()
    const rate = supply ? 8 * lineRate(supply) : 0
    const { all, now } = this.rungs(rate)
    if (rate === 0 || !now || all.some(({ file }) => file === now.file)) return
    this.telegram = rate
    if (this.best) await this.stepDown(this.best)
  }

  private async fit(): Promise<void> {
    const [{ now }, { best }] = [this.rungs(), this]
    if (best && now && best.bitrate < now.bitrate) await this.stepDown(best)
  }

  private async stepDown(to: Rung, mayBeConverter = false): Promise<void> {
    this.patience.stepDown(mayBeConverter)
    toast({ text: mayBeConverter ? slowTexts.converted : texts.steppedDown })
    await this.play(to)
  }

  /** Steps up if both lines have had plenty of room for some time. */
  private async check(): Promise<void> {
    const [{ supply, speed }, { source }] = [player.state.get(), this]
    const { all, now } = this.rungs(Infinity)
    const [top] = all
    if (!supply || !now || !top || now === top) return
    const wanted = AMPLE * top.bitrate * speed
    const line = this.line < Infinity ? await tryRate(source.stream_url, supply, wanted) : Infinity
    const telegram = this.telegram < Infinity ? Math.max(this.telegram, 8 * supply.rate) : Infinity
    const better = this.rungs(telegram / AMPLE).all.find(
      ({ bitrate }) => bitrate > now.bitrate && AMPLE * bitrate * speed <= line,
    )
    this.forgetSamples()
    const goesOn = this.isOn && player.state.get().playing
    if (!goesOn || !this.patience.allows(better !== undefined) || !better) return
    const isBest = better.file === top.file && better.quality === undefined
    rememberRate((this.line = isBest ? Infinity : line))
    this.telegram = better.file === top.file ? Infinity : telegram
    toast({ text: texts.steppedUp })
    await this.play(better)
  }

  private async play({ file: id, quality }: Omit<Rung, 'bitrate'>): Promise<void> {
    const [before, source] = [this.loaded, [this.file, ...this.files].find((one) => one.id === id)]
    if (!before?.film || !source) return
    this.forgetSamples()
    before.engine.send({ type: 'adapted' })
    if (before.film.source.id === id) return before.film.ladder.wish({ quality })
    const { media, start, engine } = before
    const { duration, time, playing, opened } = engine.state
    unload(before, media)
    const state = { ...startOf(duration, time), playing }
    const loaded = load(player, this.file, state, { kept: media, source })
    player.state.set(loaded.engine.state)
    player.current.set({ ...loaded, start })
    listenToMediaKeys(player, loaded)
    // The question of the film's start may still be open.
    if (!opened) void followNewerPlace(player, player.current.get())
    await loaded.film?.known
  }
}
