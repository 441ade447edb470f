import type { MediaFile } from '@/lib/media-file'
import { readPlan } from '@/lib/plan'

/** The song fails if its plan has not come after so many ms. */
const PLAN_WITHIN = 20_000

/** Asks for a converted version of a song, but only when the file itself has failed. */
export class SongFallback {
  /** null = the file itself. */
  version: string | null = null

  private state?: 'asking' | 'answered'

  constructor(
    private readonly file: Pick<MediaFile, 'id'>,
    private readonly signal: AbortSignal,
  ) {}

  /** Reports whether a version may still come. The first call gets the answer. */
  ask(answer: (found: boolean) => void): boolean {
    if (this.state) return this.state === 'asking'
    this.state = 'asking'
    void readPlan(this.file, {}, AbortSignal.any([this.signal, AbortSignal.timeout(PLAN_WITHIN)]))
      .catch(() => undefined)
      .then((plan) => {
        this.state = 'answered'
        this.version = plan?.steps.find(({ version }) => version)?.version ?? null
        if (!this.signal.aborted) answer(this.version !== null)
      })
    return true
  }
}
