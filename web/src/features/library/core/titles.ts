import type { Item } from './item'
import type { WorkDetails } from './work'

/** Returns the id of the work to read, if a card shows one file and stands for a whole film or episode. */
export function workBehind(item: Item): number | undefined {
  const work = item.type === 'file' && item.whole ? item.file.work : undefined
  return work && /version|part|episode|special/.test(work.role) ? work.id : undefined
}

/** Returns what a card stands for: its film, all files of its episode, or else its own item. */
export function itemsBehind(item: Item, works: WorkDetails[]): Item[] {
  const work = works.find(({ id }) => id === workBehind(item))
  if (work === undefined || item.type !== 'file') return [item]
  if (work.kind === 'film') return [{ type: 'work', work }]
  const { file: shown } = item
  const isSame = ({ id, work: place }: typeof shown) =>
    id !== shown.id &&
    place?.episode !== null &&
    (['role', 'season', 'episode', 'last_episode', 'half'] as const).every(
      (name) => place?.[name] === shown.work?.[name],
    )
  return [shown, ...work.files.filter(isSame)].map((file) => ({ type: 'file', file }))
}
