export interface Box {
  left: number
  top: number
  right: number
  bottom: number
}

/** Lines keep this part of the picture's height from its edges, and so many pixels from controls. */
const [MARGIN, GAP] = [0.03, 8]

export const overlap = (a: Box, b: Box) =>
  a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom

/** Returns by how many pixels the lines at the top must move down, to be inside the picture and uncovered. */
export function shiftFromTop(lines: Box[], picture: Box, covers: Box[]): number {
  const margin = (picture.bottom - picture.top) * MARGIN
  const fromBottom = [...lines].sort((a, b) => b.top - a.top)
  let shift = Math.max(0, ...lines.map(({ top }) => picture.top + margin - top))
  for (const cover of [...covers].sort((a, b) => a.top - b.top))
    for (const { left, right, top, bottom } of fromBottom)
      if (overlap({ left, right, top: top + shift - GAP, bottom: bottom + shift }, cover))
        shift = cover.bottom + GAP - top
  return Math.max(
    0,
    Math.min(shift, ...lines.map(({ bottom }) => picture.bottom - margin - bottom)),
  )
}

const flip = ({ left, right, top, bottom }: Box) => ({ left, right, top: -bottom, bottom: -top })

/** Returns by how many pixels the lines at the bottom must move up. */
export const shiftFromBottom = (lines: Box[], picture: Box, covers: Box[]) =>
  shiftFromTop(lines.map(flip), flip(picture), covers.map(flip))
