import { Ellipsis, Share2 } from 'lucide-react'
import { prepareStreamLink } from '@/components/ui/external-player'
import type { MenuItem } from '@/components/ui/menu-panel'
import { commandTexts } from '@/lib/texts/commands'
import { appTexts } from '@/lib/texts/common'
import type { Situation } from '../../core/command'
import { available, type Available } from '../../core/commands'
import { fileOf, plays } from '../../core/item'
import { onlyItem } from '../../core/target'

/** A menu has at most so many entries before More. */
const MOST_ENTRIES = 8

const SHARING = ['share', 'copy-link', 'public-link', 'stream-link']
/** These commands stand before Share. */
const FOR_WATCHING = [
  'open',
  'open-film',
  'play',
  'play-next',
  'queue',
  'open-folder',
  'favourite',
  'unfavourite',
  'add-to-list',
  'watched',
  'unwatched',
  'keep',
  'stop-keeping',
  'show-keeps',
]
/** A folder's menus have room for fewer of them, and begin with these. */
const FIRST_IN_FOLDERS = ['open', 'open-film', 'play', 'keep', 'stop-keeping', 'show-keeps']
/** These stand after Share in Continue watching and Next up. */
const FOR_OFFERS = ['forget-position', 'dismiss-next']
/** These stand after Share for a selection, and for an item that does not play. */
const FOR_SORTING = ['download', 'rename', 'move', 'delete', 'leave']
/** These stand after Share for an item that plays, if it is shown in its folder. */
const FOR_FOLDERS = ['rename', 'move', 'delete', 'leave']
/** A line stands above these commands. */
const SEPARATED = ['rename', 'delete', 'leave']

/** In a list, the short names would seem to mean only its entry. */
const LABELS_IN_LIST: Partial<Record<string, string>> = {
  move: commandTexts.moveToFolder,
  delete: commandTexts.deleteFromLibrary,
}

/** The entries that a screen adds before More, and under it. */
export interface ScreenItems {
  first: MenuItem[]
  more: MenuItem[]
}

/** Returns the menu of a card, a page or a selection. */
export function menuItemsOf(situation: Situation, added?: ScreenItems): MenuItem[] {
  // Keys act only on a card or a selection.
  const hasKeys = situation.entry ?? situation.list?.selection
  const item = onlyItem(situation.target)
  const file = item && fileOf(item)
  const all = available(situation)
    .filter(({ group }) => group === 'item')
    .map((one) => ({
      ...one,
      label: (added && LABELS_IN_LIST[one.id]) ?? one.label,
      keys: hasKeys && one.keys,
      prepare: file && one.id === 'stream-link' ? () => prepareStreamLink(file) : undefined,
    }))
  const among = (ids: string[]) => all.filter(({ id }) => ids.includes(id)).map(itemOf)
  const offers = item?.type === 'file' && item.offer ? FOR_OFFERS : []
  // People open folders to sort and pass on files, so these commands need no submenu there.
  const inFolder = situation.list?.folder !== undefined
  const last = item && plays(item) ? (inFolder ? FOR_FOLDERS : offers) : FOR_SORTING
  const link = inFolder ? ['copy-link'] : []
  const sharing = among(SHARING.filter((id) => !link.includes(id)))
  const afterWatching = [
    ...among(link),
    ...(sharing.length > 0
      ? [{ label: commandTexts.sharing, icon: <Share2 size={18} />, items: sharing }]
      : []),
    ...among(last),
    ...(added?.first ?? []),
  ]
  const leading = inFolder ? FIRST_IN_FOLDERS : []
  const watching = [...among(leading), ...among(FOR_WATCHING.filter((id) => !leading.includes(id)))]
  const room = MOST_ENTRIES - afterWatching.length
  const placed = [...FOR_WATCHING, ...SHARING, ...last]
  const more = [
    ...(added?.more ?? []),
    ...watching.slice(room),
    ...all.filter(({ id }) => !placed.includes(id)).map(itemOf),
  ]
  const first = [...watching.slice(0, room), ...afterWatching]
  if (more.length === 0) return first
  return [
    ...first,
    { label: appTexts.more, icon: <Ellipsis size={18} />, separated: true, items: more },
  ]
}

function itemOf(command: Available & Pick<MenuItem, 'prepare'>, i: number): MenuItem {
  const { id, label, icon: Icon, danger, keys, prepare, run } = command
  return {
    label,
    icon: Icon && <Icon size={18} />,
    danger,
    separated: i > 0 && SEPARATED.includes(id),
    shortcut: keys?.[0],
    prepare,
    onSelect: run,
  }
}
