export type Direction = 'left' | 'right' | 'up' | 'down'
export type Box = Pick<DOMRect, 'left' | 'right' | 'top' | 'bottom'>

/** Boxes may overlap by so many pixels and still count as neighbours; browsers round positions. */
const TOLERANCE = 6

/**
 * Returns the box that an arrow key leads to, or undefined if there is none. Left and right stay
 * in the row. Up and down lead to the next row, even if its boxes are all in other columns.
 */
export function nearest<T extends Box>(from: Box, direction: Direction, all: T[]): T | undefined {
  const sideways = direction === 'left' || direction === 'right'
  const ahead = all.filter(
    (box) => distance(from, box, direction) > -TOLERANCE && (!sideways || inOneRow(from, box)),
  )
  const closest = least(ahead, (box) => distance(from, box, direction))
  if (closest === undefined || sideways) return closest
  return least(
    ahead.filter((box) => inOneRow(box, closest)),
    (box) => Math.abs(box.left + box.right - from.left - from.right),
  )
}

function distance(from: Box, to: Box, direction: Direction): number {
  return {
    left: from.left - to.right,
    right: to.left - from.right,
    up: from.top - to.bottom,
    down: to.top - from.bottom,
  }[direction]
}

function inOneRow(a: Box, b: Box): boolean {
  return Math.min(a.bottom, b.bottom) > Math.max(a.top, b.top)
}

function least<T>(all: T[], measure: (one: T) => number): T | undefined {
  return all.reduce<T | undefined>(
    (best, one) => (best === undefined || measure(one) < measure(best) ? one : best),
    undefined,
  )
}
