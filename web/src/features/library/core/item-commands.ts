import {
  Captions,
  Cast,
  Check,
  CircleCheck,
  CircleOff,
  Clapperboard,
  CirclePlay,
  CloudUpload,
  Download,
  FolderInput,
  FolderOpen,
  ExternalLink,
  Globe,
  Heart,
  HeartOff,
  House,
  Info,
  Link2,
  ListEnd,
  ListPlus,
  ListStart,
  ListX,
  PencilLine,
  Play,
  Split,
  Trash2,
  UserMinus,
  Users,
} from 'lucide-react'
import { folderPath, paths, ROOT } from '@/config/paths'
import { keepTexts } from '@/lib/texts/keeps'
import { commandTexts as texts } from '@/lib/texts/library'
import { externalTexts, trackTexts } from '@/lib/texts/player'
import { sendAgainTexts } from '@/lib/texts/storage'
import { correctionTexts } from '@/lib/texts/works'
import type { Actions, Command, InGroup, Situation } from './command'
import {
  addressOf,
  fileOf,
  isOwn,
  isReceived,
  type Item,
  nameOf,
  type Offer,
  parentOf,
} from './item'
import { findKeep, isKept, keepableOf } from './keeps'
import { listedAs, seriesOrAlbumOf } from './lists'
import { idsOf, onlyFile, onlyItem, type Target } from './target'

const filesOf = (target: Target) =>
  target.items.flatMap((item) => (item.type === 'file' ? [item.file] : []))
const allOwn = (target: Target, me: number) => target.items.every((item) => isOwn(item, me))
const hasOnlyFiles = (target: Target) => filesOf(target).length === target.items.length
const canBeFavourite = (target: Target) =>
  target.items.every((item) => fileOf(item) ?? seriesOrAlbumOf(item))
const allFavourites = (target: Target) =>
  target.unloaded.length === 0 &&
  target.items.every((item) => (fileOf(item) ?? seriesOrAlbumOf(item))?.favorite)

const hasOnly = (kind: 'audio' | 'video', target: Target) =>
  target.unloaded.length === 0 &&
  hasOnlyFiles(target) &&
  filesOf(target).every((file) => file.file_type === kind)
const hasOnlySongs = (target: Target) => hasOnly('audio', target)

function plays(item: Item): boolean {
  if (item.type === 'work')
    return item.work.kind !== 'album' || (item.work.book === true && !item.artist)
  return item.type === 'file' ? /video|audio/.test(item.file.file_type) : item.type === 'series'
}

/** Removes a card from its row of Home. A started file has the command on other screens too. */
function onOffer(offer: Offer): Command['when'] {
  return ({ target, actions }) => {
    const item = onlyItem(target)
    if (item?.type !== 'file') return undefined
    const row = item.offer ?? (item.file.start_at > 0 ? 'started' : undefined)
    return row === offer ? () => actions.dismiss(item.file, offer) : undefined
  }
}

const isArtist = (item: Item) => item.type === 'work' && item.artist === true
function isWatched(item: Item): boolean {
  if (item.type === 'series') return item.series.watched === item.series.episodes
  return item.type === 'work' ? item.work.watched : item.type === 'file' && item.file.completed
}
const canBeWatched = (target: Target) =>
  idsOf(target).folders.length === 0 && target.items.some(plays)

/** Builds `when` of a command that acts on a target. */
const onTarget =
  (
    available: (target: Target, situation: Situation) => boolean,
    run: (target: Target, actions: Actions) => void,
  ): Command['when'] =>
  (situation) => {
    const { target, actions } = situation
    return target && available(target, situation) ? () => run(target, actions) : undefined
  }

/** Builds `when` of a command that acts on exactly one item. */
const onItem =
  (when: (item: Item, situation: Situation) => (() => void) | false): Command['when'] =>
  (situation) => {
    const item = onlyItem(situation.target)
    const run = item && when(item, situation)
    return run === false ? undefined : run
  }

/** The commands for files, folders and works, in the order of their menu. */
export const itemCommands: InGroup[] = [
  {
    id: 'open',
    label: texts.open,
    keys: ['Enter'],
    icon: Play,
    when: onItem(
      (item, { actions }) =>
        () =>
          actions.go(addressOf(item)),
    ),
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
    id: 'play',
    label: texts.play,
    icon: CirclePlay,
    when: onItem((item, { actions }) => {
      const file = item.type === 'work' && plays(item) ? item.work.play : null
      return file !== null && (() => actions.go(addressOf({ type: 'file', file })))
    }),
  },
  {
    id: 'tracks',
    label: trackTexts.choose,
    icon: Captions,
    when: ({ target, actions }) => {
      const file = onlyFile(target)
      return file?.file_type === 'video' ? () => actions.ask({ ask: 'tracks', file }) : undefined
    },
  },
  {
    id: 'play-next',
    label: texts.playNext,
    icon: ListStart,
    when: onTarget(hasOnlySongs, (target, actions) => actions.queue(filesOf(target), 'next')),
  },
  {
    id: 'queue',
    label: texts.addToQueue,
    keys: ['q'],
    icon: ListEnd,
    when: onTarget(hasOnlySongs, (target, actions) => actions.queue(filesOf(target), 'last')),
  },
  {
    id: 'select',
    label: texts.select,
    keys: ['Space'],
    icon: Check,
    when: ({ entry, list }) => entry && list && (() => list.toggle(entry)),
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
    when: onItem((item, { actions }) => {
      const wanted = keepableOf(item)
      return (
        wanted !== undefined &&
        isKept(item) === false &&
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
        !findKeep(keeps, keepableOf(item)) &&
        (() => actions.go(paths.keeps)),
    ),
  },
  {
    id: 'rename',
    changes: true,
    label: texts.rename,
    keys: ['F2'],
    icon: PencilLine,
    when: onItem(
      (item, { actions, me }) =>
        item.type !== 'series' && isOwn(item, me) && (() => actions.ask({ ask: 'rename', item })),
    ),
  },
  {
    id: 'move',
    changes: true,
    label: texts.move,
    keys: ['m'],
    icon: FolderInput,
    when: onTarget(
      (target, { me }) => allOwn(target, me),
      (target, actions) => actions.ask({ ask: 'move', target }),
    ),
  },
  {
    id: 'regroup',
    changes: true,
    label: correctionTexts.regroup,
    icon: Clapperboard,
    when: onTarget(
      (target, { me }) => allOwn(target, me) && hasOnly('video', target),
      (target, actions) => actions.ask({ ask: 'regroup', files: filesOf(target) }),
    ),
  },
  {
    id: 'share',
    changes: true,
    label: texts.share,
    icon: Users,
    when: onItem(
      (item, { actions, me }) =>
        item.type === 'folder' &&
        isOwn(item, me) &&
        (() => actions.ask({ ask: 'share', folder: item.folder })),
    ),
  },
  {
    id: 'public-link',
    changes: true,
    label: texts.publicLink,
    icon: Globe,
    when: onItem(
      (item, { actions, me }) =>
        item.type !== 'series' && isOwn(item, me) && (() => actions.ask({ ask: 'link', item })),
    ),
  },
  {
    id: 'show-folder',
    label: texts.showFolder,
    icon: FolderOpen,
    when: onItem(
      (item, { actions, list }) =>
        item.type === 'file' &&
        list?.folder === undefined &&
        (() => actions.go(folderPath(parentOf(item) ?? ROOT))),
    ),
  },
  {
    id: 'copy-link',
    label: texts.copyLink,
    icon: Link2,
    when: onItem(
      (item, { actions }) =>
        () =>
          actions.copyLink(addressOf(item)),
    ),
  },
  {
    id: 'vlc',
    label: externalTexts.vlc,
    icon: ExternalLink,
    when: onItem(
      (item, { actions }) =>
        (item.type === 'folder' || (item.type === 'file' && plays(item))) &&
        (() => actions.openInVLC(item)),
    ),
  },
  {
    id: 'stream-link',
    label: externalTexts.copyLink,
    icon: Cast,
    when: onItem(
      (item, { actions }) =>
        item.type === 'file' && plays(item) && (() => actions.copyStreamLink(item.file)),
    ),
  },
  {
    id: 'download',
    label: texts.download,
    icon: Download,
    when: onTarget(
      (target) => !target.items.some(isArtist),
      (target, actions) => actions.download(target),
    ),
  },
  {
    id: 'details',
    label: texts.details,
    keys: ['i'],
    icon: Info,
    when: onItem(
      (item, { actions }) =>
        item.type === 'file' && (() => actions.ask({ ask: 'details', file: item.file })),
    ),
  },
  {
    id: 'send-again',
    changes: true,
    label: sendAgainTexts.command,
    icon: CloudUpload,
    when: onItem((item, { actions, me }) => {
      const file = isOwn(item, me) ? fileOf(item) : undefined
      return file?.missing === true && file.at_home && (() => actions.sendAgain(file))
    }),
  },
  {
    id: 'separate',
    changes: true,
    label: texts.separate,
    icon: Split,
    when: ({ target, actions }) => {
      const file = onlyFile(target)
      return file?.can_separate ? () => actions.ask({ ask: 'separate', file }) : undefined
    },
  },
  {
    id: 'delete',
    changes: true,
    label: texts.delete,
    keys: ['Delete'],
    icon: Trash2,
    danger: true,
    when: onTarget(
      ({ items, unloaded }, { me }) =>
        items.every((item) => isOwn(item, me) || isReceived(item)) &&
        (unloaded.length > 0 || !items.every(isReceived)),
      (target, actions) => actions.remove(target),
    ),
  },
  {
    id: 'leave',
    changes: true,
    label: texts.leave,
    keys: ['Delete'],
    icon: UserMinus,
    danger: true,
    when: onTarget(
      ({ items, unloaded }) => unloaded.length === 0 && items.every(isReceived),
      (target, actions) => actions.remove(target),
    ),
  },
]
