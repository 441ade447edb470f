import type { Schemas } from '@/lib/api.gen'

/** The works of a wall that share a letter, a year or the like. A long section has parts. */
export type Section = Schemas['WorkSection']

/** Returns the index of the section that has a place of the wall; 0 if none has it. */
export function sectionAt(sections: Section[], place: number): number {
  const has = ({ offset, count }: Section) => place >= offset && place < offset + count
  return Math.max(0, sections.findIndex(has))
}

/** The columns of the grid in which people choose a letter, or a longer label. */
export function gridColumns(letters: boolean, narrow: boolean): number {
  if (letters) return narrow ? 6 : 9
  return narrow ? 3 : 5
}

/**
 * Returns the cell of a grid that an arrow key leads to. Each edge continues at the opposite one,
 * which halves the longest way. Only Down leads out, to the button below.
 */
export function nextCell(key: string, index: number, columns: number, count: number) {
  const column = index % columns
  const lastOfColumn = column + Math.floor((count - 1 - column) / columns) * columns
  return {
    ArrowLeft: (index + count - 1) % count,
    ArrowRight: (index + 1) % count,
    ArrowUp: index === column ? lastOfColumn : index - columns,
    ArrowDown: index === lastOfColumn ? undefined : index + columns,
  }[key]
}
