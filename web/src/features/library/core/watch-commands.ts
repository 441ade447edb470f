import {
  ArrowUpRight,
  Captions,
  Check,
  CircleCheck,
  CircleOff,
  FolderOpen,
  Heart,
  HeartOff,
  House,
  ListEnd,
  ListPlus,
  ListStart,
  ListX,
  Play,
} from 'lucide-react'
import { folderPath, paths } from '@/config/paths'
import { songsOf } from '@/lib/media-file'
import { commandTexts as texts } from '@/lib/texts/commands'
import { keepTexts } from '@/lib/texts/keeps'
import { trackTexts } from '@/lib/texts/player'
import { type Command, type InGroup, onFile, onItem, onTarget } from './command'
import {
  addressOf,
  fileOf,
  firstFileOf,
  type Item,
  nameOf,
  type Offer,
  plays,
  workOf,
} from './item'
import { findKeep, isKept, keepableOf } from './keeps'
import { listedAs, seriesOrAlbumOf } from './lists'
import { onlyFilesOf, onlyItem, type Target } from './target'
import { resumeIndexOf, workAddress } from './work'

const filmOfFile = (item: Item) => (item.type === 'file' ? workOf(item) : undefined)
const isSeries = (item: Item) => workOf(item)?.kind === 'series'
const isMusicAlbum = (item: Item) =>
  item.type === 'work' && item.work.kind === 'album' && !item.work.book

const canBeFavourite = (target: Target) =>
  target.items.every((item) => fileOf(item) ?? seriesOrAlbumOf(item))
const allFavourites = (target: Target) =>
  target.unloaded.length === 0 &&
  target.items.every((item) => workOf(item)?.favorite ?? fileOf(item)?.favorite)

function isWatched(item: Item): boolean {
  if (item.type === 'series') return item.series.watched === item.series.episodes
  if (item.type === 'folder') return item.film?.watched === true
  return item.type === 'work' ? item.work.watched : item.file.completed
}
const canBeWatched = ({ items }: Target) =>
  items.every((item) => item.type !== 'folder' || item.film) &&
  items.some((item) => plays(item) && !isMusicAlbum(item))

/** Removes a card from its row of Home. A started file has the command on other screens too. */
const onOffer = (offer: Offer) =>
  onItem((item, { actions }) => {
    const file = fileOf(item)
    if (file === undefined) return false
    const row = (item.type === 'file' ? item.offer : undefined) ?? (file.start_at > 0 && 'started')
    return row === offer && (() => actions.dismiss(file, offer))
  })

/** Queues songs, an album, or the rest of a book. */
function onSongs(where: 'next' | 'last'): Command['when'] {
  return ({ target, actions }) => {
    const songs = onlyFilesOf('audio', target)
    if (songs) return () => actions.queue(songs, where)
    const item = onlyItem(target)
    const work = item && workOf(item)
    if (work?.kind !== 'album') return undefined
    return () =>
      actions.withWork(work.id, (album) => {
        const all = songsOf(album)
        actions.queue(all.slice(resumeIndexOf(album, all)), where)
      })
  }
}

/** The commands that open, play, mark and keep items, in the order of their menu. */
export const watchCommands: InGroup[] = [
  {
    id: 'open',
    label: texts.open,
    keys: ['Enter'],
    icon: ArrowUpRight,
    when: onItem(
      (item, { actions, shown }) =>
        shown === undefined && !filmOfFile(item) && (() => actions.go(addressOf(item))),
    ),
  },
  {
    // Enter plays the file of a film. Its menu opens the film's page, like that of the poster.
    id: 'open-film',
    label: texts.open,
    icon: ArrowUpRight,
    when: onItem((item, { actions }) => {
      const film = filmOfFile(item)
      return film !== undefined && (() => actions.go(workAddress(film)))
    }),
  },
  {
    id: 'play',
    label: texts.play,
    icon: Play,
    when: onItem((item, { actions }) => {
      const [work, file] = [workOf(item), firstFileOf(item)]
      if (work === undefined || file === undefined) return false
      return isMusicAlbum(item)
        ? () => actions.withWork(work.id, (album) => actions.playSongs(songsOf(album)))
        : () => actions.go(addressOf({ type: 'file', file }))
    }),
  },
  {
    id: 'play-next',
    label: texts.playNext,
    icon: ListStart,
    when: onSongs('next'),
  },
  {
    id: 'queue',
    label: texts.addToQueue,
    keys: ['q'],
    icon: ListEnd,
    when: onSongs('last'),
  },
  {
    id: 'open-folder',
    label: texts.openFolder,
    icon: FolderOpen,
    when: onItem(
      (item, { actions }) =>
        item.type === 'folder' &&
        item.film !== undefined &&
        (() => actions.go(folderPath(item.folder.id))),
    ),
  },
  {
    id: 'select',
    label: texts.select,
    keys: ['Space'],
    icon: Check,
    when: ({ entry, list }) => entry && list && (() => list.toggle(entry)),
  },
  {
    id: 'tracks',
    label: trackTexts.choose,
    icon: Captions,
    when: onFile(
      (file, { actions }) =>
        file.file_type === 'video' && (() => actions.ask({ ask: 'tracks', file })),
    ),
  },
  {
    id: 'favourite',
    label: texts.favourite,
    keys: ['f'],
    icon: Heart,
    when: onTarget(
      (target) => canBeFavourite(target) && !allFavourites(target),
      (target, actions) => actions.mark(target, { favorite: true }),
    ),
  },
  {
    id: 'unfavourite',
    label: texts.unfavourite,
    keys: ['f'],
    icon: HeartOff,
    when: onTarget(
      (target) => canBeFavourite(target) && allFavourites(target),
      (target, actions) => actions.mark(target, { favorite: false }),
    ),
  },
  {
    id: 'add-to-list',
    label: texts.addToList,
    icon: ListPlus,
    when: onTarget(
      (target) => target.items.every(listedAs),
      (target, actions) => actions.ask({ ask: 'list', target }),
    ),
  },
  {
    id: 'watched',
    label: texts.watched,
    keys: ['w'],
    icon: CircleCheck,
    when: onTarget(
      (target) => canBeWatched(target) && !target.items.every(isWatched),
      (target, actions) => actions.mark(target, { watched: true }),
    ),
  },
  {
    id: 'unwatched',
    label: texts.unwatched,
    keys: ['w'],
    icon: CircleOff,
    when: onTarget(
      (target) => canBeWatched(target) && target.items.every(isWatched),
      (target, actions) => actions.mark(target, { watched: false }),
    ),
  },
  {
    id: 'forget-position',
    label: texts.forgetPosition,
    icon: ListX,
    when: onOffer('started'),
  },
  { id: 'dismiss-next', label: texts.dismissNext, icon: ListX, when: onOffer('next') },
  {
    id: 'keep',
    changes: true,
    label: keepTexts.keep,
    icon: House,
    when: onItem((item, { actions, keeps }) => {
      const wanted = keepableOf(item)
      return (
        wanted !== undefined &&
        (isSeries(item) ? !findKeep(keeps, wanted) : isKept(item) === false) &&
        (item.type === 'folder' || plays(item)) &&
        (() => actions.keep(wanted, item.type === 'file' ? item.file.label : nameOf(item)))
      )
    }),
  },
  {
    id: 'stop-keeping',
    changes: true,
    label: keepTexts.stop,
    icon: House,
    when: onItem((item, { actions, keeps }) => {
      const keep = findKeep(keeps, keepableOf(item))
      return keep !== undefined && (() => actions.stopKeeping(keep))
    }),
  },
  {
    // The item is kept with its folder, season or series.
    id: 'show-keeps',
    changes: true,
    label: keepTexts.showList,
    icon: House,
    when: onItem(
      (item, { actions, keeps }) =>
        isKept(item) === true &&
        !isSeries(item) &&
        !findKeep(keeps, keepableOf(item)) &&
        (() => actions.go(paths.keeps)),
    ),
  },
]
