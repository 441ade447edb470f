import { restOf, unreachable } from '@/lib/api-error'
import { fingerprintOf, readBytes, UnreadableError } from '../core/fingerprint'
import { checksumsOf, hashOf } from '../core/hash'
import { type Piece, Pieces } from '../core/pieces'
import type { Target } from '../core/upload'
import { CONNECTIONS, type Line } from './line'
import { begin, drop, finish, getStatus, sendPiece, type Status } from './requests'
import { hasStatus, Retries } from './retries'

/** An upload fails when the server has lost it, or the same piece of it, more often than this. */
const MOST_LOSSES = 3

/** The server has asked for the same bytes too often. */
export class LostError extends Error {}

/** A piece was too large, and the next ones are smaller. */
class TooLargeError extends Error {}

interface Options {
  line: Line
  signal: AbortSignal
  /** Gets the id of the upload, even after the signal has ended the transfer. */
  onBegin: (id: number) => void
  onProgress: (sent: number, postsLeft: number) => void
  /** The transfer waits after this failure, and then continues by itself. */
  onWait: (why: unknown) => void
}

/** Sends one file, and continues where an earlier attempt has stopped. */
export class Transfer {
  private readonly retries: Retries
  /** How often the server has taken a piece, by its offset. */
  private readonly taken = new Map<number, number>()
  private doubt: Status['doubt']

  constructor(
    private readonly file: File,
    private readonly target: Target,
    private readonly options: Options,
  ) {
    this.retries = new Retries(options.signal, options.onWait)
  }

  /** Returns when the file is in the library, with the doubt that is left about it. */
  async run(): Promise<Status['doubt']> {
    const { line, signal, onBegin } = this.options
    let id: number | undefined
    for (let losses = 0; ;) {
      let begun = id !== undefined
      try {
        const status = await line.use(signal, async () => {
          if (id !== undefined) return getStatus(id, signal)
          const status = await begin(this.target, this.file.type)
          onBegin(status.id)
          return status
        })
        begun = true
        if (await this.hasOtherVersion(status)) {
          if (++losses > MOST_LOSSES) throw new LostError()
          await drop(status.id, signal)
          continue
        }
        id = status.id
        await this.complete(status)
        return status.doubt ?? this.doubt
      } catch (error) {
        if (error instanceof TooLargeError) continue
        if (!begun || !hasStatus(error, 404, 409)) await this.retries.after(error)
        else if (++losses > MOST_LOSSES) throw error
        else id = undefined
      }
    }
  }

  /** Reports whether the parts that the server has from an earlier attempt differ from the file's. */
  private async hasOtherVersion({ receivedHash, missing }: Status): Promise<boolean> {
    if (receivedHash === undefined) return false
    return receivedHash !== (await hashOf(this.file, this.options.signal, missing))
  }

  private async complete(status: Status): Promise<void> {
    const { line, signal } = this.options
    while (!status.done && !(await this.sendMissing(status))) {
      const { id } = status
      status = await line.use(signal, () => finish(id, signal))
      this.doubt = status.doubt
      if (!status.done && status.missing.length === 0) throw unreachable()
    }
  }

  /**
   * Sends what the server lacks, and reports whether the file is in the library then. After a failure
   * no further piece begins, but the running ones may still arrive.
   */
  private async sendMissing(status: Status): Promise<boolean> {
    const { line, signal, onProgress } = this.options
    const pieces = new Pieces(status.missing)
    const failures: unknown[] = []
    let done = false
    const report = () => {
      line.secondsPerPost = status.secondsPerPost
      onProgress(this.file.size - pieces.unsent, status.postsLeft)
    }
    const hasWork = () => pieces.hasNext && !done && failures.length === 0
    const sendNext = async () => {
      const piece = hasWork() ? pieces.next(line.pieceSize.bytes) : undefined
      if (piece === undefined) return
      try {
        status = await this.send(status.id, piece, report)
      } catch (error) {
        failures.push(error)
        return
      }
      done ||= status.done
      this.doubt ??= status.doubt
      pieces.answered(piece, status.missing)
      report()
    }
    const work = async () => {
      while (hasWork()) await line.use(signal, sendNext)
    }
    report()
    await Promise.all(Array.from({ length: CONNECTIONS }, work))
    if (failures.length > 0) throw failures.sort((a, b) => restOf(b) - restOf(a))[0]
    return done
  }

  private async send(id: number, piece: Piece, report: () => void): Promise<Status> {
    const { line, signal } = this.options
    const { start, end } = piece
    const isLast = end === this.file.size
    const times = this.taken.get(start) ?? 0
    if (times > MOST_LOSSES) throw new LostError()
    // The piece is read first, because a file that has changed would look like a failure of the network.
    const body = await readBytes(this.file, start, end)
    // Not every browser refuses to read a file that has changed.
    if (isLast && this.target.fingerprint.startsWith('s1:'))
      if ((await fingerprintOf(this.file)) !== this.target.fingerprint) throw new UnreadableError()
    const checksums = await checksumsOf(this.file, start, body)
    const began = performance.now()
    const onSent = (sent: number) => {
      line.speed.add(Math.max(0, sent - piece.sent), performance.now())
      piece.sent = sent
      report()
    }
    try {
      const answer = await sendPiece(id, { start, body, checksums, signal, onSent })
      // The last piece also waits for the post, so it says little about the line.
      if (!isLast) line.pieceSize.measured(end - start, performance.now() - began)
      this.taken.set(start, times + 1)
      this.retries.reset()
      return answer
    } catch (error) {
      if (hasStatus(error, 0, 408)) line.pieceSize.lost(end - start)
      if (hasStatus(error, 413) && line.pieceSize.refused(end - start)) throw new TooLargeError()
      throw error
    }
  }
}
