/** Measures how long the picture of a playing film stands. */
export class StandMeter {
  /** In ms. */
  longest = 0

  constructor(
    private second: number,
    private movedAt: number,
  ) {}

  /** Notes the film's second at a time. An element that is loaded again begins at 0, which is no movement. */
  note(second: number, now: number): void {
    if (second <= this.second) return
    this.longest = Math.max(this.longest, now - this.movedAt)
    this.second = second
    this.movedAt = now
  }
}
