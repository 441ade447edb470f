/** The bytes from start up to end, without end. */
export interface Range {
  start: number
  end: number
}

/** A piece that is being sent. */
export interface Piece extends Range {
  /** How many of its bytes have left the browser. */
  sent: number
  /** The pieces that were being sent at the same time. The answer to this one may not know them yet. */
  overlapping: Range[]
}

export const lengthOf = (ranges: Range[]) =>
  ranges.reduce((sum, { start, end }) => sum + end - start, 0)

/** Decides which piece of a file is sent next, while the answers to earlier ones arrive in any order. */
export class Pieces {
  private readonly running = new Set<Piece>()

  /** `todo` are the ranges that the server lacks, ascending. */
  constructor(private todo: Range[]) {}

  get hasNext(): boolean {
    return this.todo.length > 0
  }

  /** The bytes that have not left the browser. */
  get unsent(): number {
    const running = [...this.running]
    return lengthOf([...this.todo, ...running]) - running.reduce((sum, { sent }) => sum + sent, 0)
  }

  /** Returns the first bytes that nobody sends yet, at most `size` of them. */
  next(size: number): Piece | undefined {
    const [first] = this.todo
    if (first === undefined) return undefined
    const range = { start: first.start, end: Math.min(first.end, first.start + size) }
    const overlapping = [...this.running].map(({ start, end }) => ({ start, end }))
    const piece = { ...range, sent: 0, overlapping }
    for (const other of this.running) other.overlapping.push(range)
    this.running.add(piece)
    this.todo = without(this.todo, range)
    return piece
  }

  /** Takes the server's answer to a piece. It may name bytes again that Telegram has dropped. */
  answered(piece: Piece, missing: Range[]): void {
    this.running.delete(piece)
    this.todo = piece.overlapping.reduce(without, missing)
  }
}

function without(ranges: Range[], cut: Range): Range[] {
  return ranges
    .flatMap(({ start, end }) => [
      { start, end: Math.min(end, cut.start) },
      { start: Math.max(start, cut.end), end },
    ])
    .filter(({ start, end }) => start < end)
}
