/** Telegram stores a file in parts of this size. A piece has whole parts. */
export const PART = 512 << 10
/** The largest piece. */
export const LARGEST = 16 * PART
/** Proxies with default settings take no larger piece. */
const SAFE = 2 * PART
/** In ms. A piece should take so long: a longer one loses more when it fails. */
const DURATION = 3_000

/** The size of the next piece, which follows the measured rate. */
export class PieceSize {
  bytes = PART
  private limit = LARGEST

  /** Notes that a piece took so many ms. */
  measured(bytes: number, ms: number): void {
    this.set(Math.min((bytes * DURATION) / ms, 4 * this.bytes))
  }

  /** Notes that a piece was refused as too large. Returns false if there is no smaller one. */
  refused(bytes: number): boolean {
    this.limit = Math.min(this.limit, bytes > SAFE ? SAFE : PART)
    this.set(this.bytes)
    return bytes > PART
  }

  /** Notes that a piece got no answer. Some proxies refuse a large body by closing the connection. */
  lost(bytes: number): void {
    if (bytes > SAFE) this.limit = Math.min(this.limit, Math.max(SAFE, bytes / 2))
    this.set(PART)
  }

  private set(bytes: number): void {
    this.bytes = Math.max(1, Math.floor(Math.min(bytes, this.limit) / PART)) * PART
  }
}
