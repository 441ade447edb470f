import { isEnglish } from '@/lib/language/current'
import type { Box } from '@/lib/nearest'
import type { Preferences } from '@/lib/preferences'

/** Where the cards of a list are. All cards have one size, in pixels. */
export interface Layout {
  columns: number
  width: number
  height: number
  /** From one card to the next, with the gap. */
  stepX: number
  stepY: number
}

/**
 * Cards other than the usual ones: 2:3 posters, square covers, square photos without text, and 16:9
 * pictures with a plot below the title.
 */
export type Shape = 'poster' | 'cover' | 'photo' | 'episode'

/** Posters and covers stand in a wall, which has one look and one density. */
export const isWall = (shape?: Shape) => shape === 'poster' || shape === 'cover'

export interface Look extends Pick<Preferences, 'view' | 'density'> {
  shape?: Shape
}

/** In rem: the least width of a card, the height of a row of a list, and the text below a picture. */
const CARD_WIDTH = { small: 9.5, medium: 13.5, large: 19 }
const ROW_HEIGHT = { small: 3, medium: 4, large: 5.5 }
const TEXT_HEIGHT = 4.5
const SECOND_LINE_OF_FACTS = 0.75
const PLOT_HEIGHT = 2.75
const PHONE_COLUMNS = { small: 3, medium: 2, large: 1 }

/**
 * The height of the picture as a part of its width, the height of the text, the gap as a part of the
 * usual one, and by density the least width and the columns of a phone.
 */
const SHAPES = {
  usual: { picture: 9 / 16, text: TEXT_HEIGHT, gap: 1, widths: CARD_WIDTH, phone: PHONE_COLUMNS },
  episode: {
    picture: 9 / 16,
    text: TEXT_HEIGHT + PLOT_HEIGHT,
    gap: 1,
    widths: CARD_WIDTH,
    phone: PHONE_COLUMNS,
  },
  poster: { picture: 3 / 2, text: TEXT_HEIGHT, gap: 1, widths: always(8.5), phone: always(3) },
  cover: { picture: 1, text: TEXT_HEIGHT, gap: 1, widths: always(10.5), phone: always(2) },
  photo: {
    picture: 1,
    text: 0,
    gap: 0.4,
    widths: { small: 8, medium: 11.5, large: 17 },
    phone: { small: 4, medium: 3, large: 2 },
  },
}

function always(value: number) {
  return { small: value, medium: value, large: value }
}

/** No more cards than this are in the page, however large the window is. */
const MOST_CARDS = 190
const MOST_COLUMNS = 10
const MOST_POSTERS = 8
const EXTRA_ROWS = 2
const NEW_CARDS_PER_FRAME = 6

export function layoutOf(listWidth: number, rem: number, { view, density, shape }: Look): Layout {
  if (view === 'list') {
    const height = ROW_HEIGHT[density] * rem
    return { columns: 1, width: listWidth, height, stepX: listWidth, stepY: height + 0.25 * rem }
  }
  const narrow = listWidth < 32 * rem
  const card = SHAPES[shape ?? 'usual']
  const gap = (narrow ? 0.75 : 1.25) * card.gap * rem
  const fitting = Math.floor((listWidth + gap) / (card.widths[density] * rem + gap))
  const columns = narrow
    ? card.phone[density]
    : Math.min(fitting, isWall(shape) ? MOST_POSTERS : MOST_COLUMNS)
  const stepX = (listWidth + gap) / columns
  const text = card.text > 0 && !isEnglish() ? card.text + SECOND_LINE_OF_FACTS : card.text
  const height = (stepX - gap) * card.picture + text * rem
  const stepY = height + (card.text > 0 ? 0.5 * rem : gap)
  return { columns, width: stepX - gap, height, stepX, stepY }
}

/** Returns the first place in the page and the one after the last. `scrolled` counts from the list's top. */
export function rangeOf(layout: Layout, scrolled: number, windowHeight: number): [number, number] {
  const firstRow = Math.max(0, Math.floor(scrolled / layout.stepY) - EXTRA_ROWS)
  const rows = Math.ceil(windowHeight / layout.stepY) + 1 + 2 * EXTRA_ROWS
  const first = firstRow * layout.columns
  return [first, first + Math.min(rows * layout.columns, MOST_CARDS)]
}

/** Returns the place that a person looks at: the active one, unless it was scrolled out of the range. */
export function placeInSight(layout: Layout, first: number, end: number, active: number): number {
  if (active >= first && active < end) return active
  return first === 0 ? 0 : first + (EXTRA_ROWS + 1) * layout.columns
}

/**
 * Returns the keys of the `loaded` cards that were drawn `before`, and of a few more from the
 * middle of the window. If nothing changes, it returns `before` itself.
 */
export function cardsToDraw(loaded: string[], before: ReadonlySet<string>): ReadonlySet<string> {
  const kept = loaded.filter((key) => before.has(key))
  if (kept.length === loaded.length && kept.length === before.size) return before
  const added = loaded
    .flatMap((key, i) => (before.has(key) ? [] : { key, away: Math.abs(i - loaded.length / 2) }))
    .sort((a, b) => a.away - b.away)
    .slice(0, NEW_CARDS_PER_FRAME)
  return new Set([...kept, ...added.map(({ key }) => key)])
}

export function placeOf(layout: Layout, index: number): { x: number; y: number } {
  return {
    x: (index % layout.columns) * layout.stepX,
    y: Math.floor(index / layout.columns) * layout.stepY,
  }
}

/** Returns the cards that a box touches. The box counts from the corner at which the list begins. */
export function cardsIn(layout: Layout, count: number, box: Box): number[] {
  const touched = []
  const firstRow = Math.max(0, Math.floor(box.top / layout.stepY))
  for (let index = firstRow * layout.columns; index < count; index++) {
    const { x, y } = placeOf(layout, index)
    if (y > box.bottom) break
    if (y + layout.height >= box.top && x <= box.right && x + layout.width >= box.left)
      touched.push(index)
  }
  return touched
}

/** Returns the card that a key leads to; undefined if it leads out of the list. */
export function nextCard(
  key: string,
  index: number,
  { columns, count, pageRows }: { columns: number; count: number; pageRows: number },
): number | undefined {
  const column = index % columns
  const inLastRow = index - column + columns >= count
  const target = {
    ArrowLeft: column === 0 ? -1 : index - 1,
    ArrowRight: column === columns - 1 ? -1 : index + 1,
    ArrowUp: index - columns,
    // From above a short last row, down leads to its end.
    ArrowDown: inLastRow ? -1 : Math.min(index + columns, count - 1),
    PageUp: Math.max(index - pageRows * columns, column),
    PageDown: Math.min(index + pageRows * columns, count - 1),
    Home: 0,
    End: count - 1,
  }[key]
  return target === undefined || target < 0 || target >= count ? undefined : target
}
