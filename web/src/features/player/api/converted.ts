import { isSignedOut, isTransient, restOf, unreachable } from '@/lib/api-error'
import { call, read } from '@/lib/http'
import { nodes } from '@/lib/nodes'
import { pause, retryPause } from '@/lib/pause'
import { search } from '@/lib/request'
import { isConverterSlow, troubleOf } from '../core/recovery'

/** The requests of one player for the converted versions of a film. */
export class Converted {
  /** With a ticket, any node serves the film, also while none has the library. */
  ticket?: string
  /** The node that made the last answer. */
  converter?: string
  /** Called with each answer, before its bytes are read. */
  onAnswer?: (response: Response) => void

  private readonly viewer = crypto.getRandomValues(new Uint32Array(2)).join('-')
  /** The requests that somebody waits for, each with its last failure. */
  private readonly open = new Map<AbortSignal, unknown>()
  private started = false

  constructor(
    private readonly id: number,
    /** Called after each try of a request, with its failure. */
    private readonly tell: (failure?: unknown) => void,
  ) {}

  get waits(): boolean {
    return this.open.size > 0
  }

  /** Why a request has no answer yet; undefined = the server is working on it. */
  get failure(): unknown {
    return [...this.open.values()].find((failure) => failure !== undefined)
  }

  /** Returns the path of a version's playlist. A node may convert from now on, until `stop`. */
  start(version: string, second: number): string {
    this.started = true
    return this.pathOf(`${version}/index.m3u8`, second)
  }

  /** Lets the node stop converting for this player. It also works while the page closes. */
  stop(): void {
    if (this.started) navigator.sendBeacon(nodes.here + this.pathOf('stop'))
  }

  /**
   * Returns a playlist or a segment, from the node that the app is with and with the newest ticket.
   * A failure does not end the request, because the film first plays what it has: see `failure`.
   * undefined = another try would not help.
   */
  async fetch(address: string, signal: AbortSignal): Promise<ArrayBuffer | undefined> {
    this.open.set(signal, undefined)
    signal.addEventListener('abort', () => this.open.delete(signal))
    for (let tries = 0; ; tries++) {
      try {
        const bytes = await this.fetchOnce(new URL(address, location.href), signal)
        this.open.delete(signal)
        this.tell()
        return bytes
      } catch (failure) {
        if (signal.aborted) return undefined
        if (isConverterSlow(failure)) continue
        this.open.set(signal, failure)
        this.tell(failure)
        if (!isTransient(failure) || troubleOf(failure)) return undefined
        await pause(Math.max(retryPause(tries), restOf(failure)), signal).catch(() => undefined)
      }
    }
  }

  private async fetchOnce(url: URL, signal: AbortSignal): Promise<ArrayBuffer> {
    const ask = () => {
      if (this.ticket) url.searchParams.set('ticket', this.ticket)
      return read(url.pathname + url.search, signal)
    }
    const response = await ask().catch(async (failure: unknown) => {
      if (!isSignedOut(failure)) throw failure
      // The ticket has expired while the device slept.
      const path = { id: this.id }
      this.ticket = (await call('POST /api/files/{id}/ticket', { path, signal })).ticket
      return ask()
    })
    this.converter = response.headers.get('Converted-By') ?? this.converter
    this.onAnswer?.(response)
    return response.arrayBuffer().catch(() => {
      throw unreachable()
    })
  }

  private pathOf(name: string, start?: number): string {
    const { id, ticket, viewer } = this
    return `/api/files/${id}/converted/${name}${search({ ticket, viewer, start })}`
  }
}
