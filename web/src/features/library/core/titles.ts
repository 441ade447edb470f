import type { Item } from './item'
import { type Target, workIdsOf } from './target'
import type { WorkDetails } from './work'

/** Returns the id of the work to read, if a card shows one file and stands for a whole film or episode. */
function workBehind(item: Item): number | undefined {
  const work = item.type === 'file' && item.whole ? item.file.work : undefined
  return work && /version|part|episode|special/.test(work.role) ? work.id : undefined
}

/** Returns the works that tell which files some cards stand for. */
export const worksToRead = (cards: Target) => [
  ...new Set([...workIdsOf(cards), ...cards.items.flatMap((one) => workBehind(one) ?? [])]),
]

/** Returns what a card stands for: its film, all files of its episode, or else its own item. */
export function itemsBehind(item: Item, works: WorkDetails[]): Item[] {
  const work = works.find(({ id }) => id === workBehind(item))
  if (work === undefined || item.type !== 'file') return [item]
  if (work.kind === 'film') return [{ type: 'work', work }]
  const { file: shown } = item
  const isSame = ({ id, work: place }: typeof shown) =>
    (id === shown.id || place?.episode !== null) &&
    (['role', 'season', 'episode', 'last_episode', 'half'] as const).every(
      (name) => place?.[name] === shown.work?.[name],
    )
  const files = work.files.filter(isSame)
  return files.length > 0 ? files.map((file) => ({ type: 'file', file })) : [item]
}
