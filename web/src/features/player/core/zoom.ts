/** How a photo is enlarged and moved. x and y are pixels from the middle of the window. */
export interface Zoom {
  scale: number
  x: number
  y: number
}

export const WHOLE: Zoom = { scale: 1, x: 0, y: 0 }

const LARGEST = 8

interface Point {
  x: number
  y: number
}

/**
 * Enlarges a photo by a factor, and moves the spot that was at `from` to `to`. `room` is half the size
 * of the window. The photo cannot leave the window.
 */
export function zoomed(zoom: Zoom, factor: number, from: Point, to: Point, room: Point): Zoom {
  const scale = Math.min(LARGEST, Math.max(1, zoom.scale * factor))
  const place = (axis: 'x' | 'y') => {
    const most = room[axis] * (scale - 1)
    const wanted = to[axis] - ((from[axis] - zoom[axis]) * scale) / zoom.scale
    return Math.min(most, Math.max(-most, wanted))
  }
  return scale === 1 ? WHOLE : { scale, x: place('x'), y: place('y') }
}
