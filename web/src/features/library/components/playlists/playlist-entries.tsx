import { useQueryClient } from '@tanstack/react-query'
import { ArrowDown, ArrowUp, GripVertical, ListX } from 'lucide-react'
import { useState } from 'react'
import { IconButton } from '@/components/ui/button'
import type { MenuItem } from '@/components/ui/menu-panel'
import { toast, toastError } from '@/components/ui/toast'
import type { Schemas } from '@/lib/api.gen'
import { isPlayable, type MediaFile } from '@/lib/media-file'
import { playlistTexts as texts } from '@/lib/texts/playlists'
import { toastTexts } from '@/lib/texts/toasts'
import { addToList, changeLists, removeFromList } from '../../api/lists'
import { moveInList } from '../../api/playlists'
import { addressOf } from '../../core/item'
import { type Listed, listEntries } from '../../core/lists'
import { ActionsButton } from '../tools/actions-button'
import toolStyles from '../tools/library-tools.module.css'
import type { ScreenItems } from '../tools/menu-items'
import { useTools } from '../tools/tools'
import { EntryRow, titleOfEntry } from './entry-row'
import { playFrom } from './play'
import styles from './playlists.module.css'
import { useGrips } from './use-grips'

type ListItem = Schemas['ListItem']

/** Moves an entry. Without a place, it removes the entry. */
interface Edit {
  key: string
  to?: number
}

const keyOf = ({ work_id, file_id }: ListItem) => [work_id, file_id].join()
const idOf = ({ work_id, file_id }: ListItem): Listed =>
  work_id === null ? { file_id: file_id ?? 0 } : { work_id }

function afterEdit(items: ListItem[], { key, to }: Edit): ListItem[] {
  const others = items.filter((one) => keyOf(one) !== key)
  // A later place is on a page that is not loaded.
  if (to !== undefined && to <= others.length)
    others.splice(to, 0, ...items.filter((one) => keyOf(one) === key))
  return others
}

interface PlaylistEntriesProps {
  list: Schemas['List']
  items: ListItem[]
  playing?: MediaFile
}

/** The entries of a list. An edit shows at once, and is taken back if it fails. */
export function PlaylistEntries({ list, items, playing }: PlaylistEntriesProps) {
  const client = useQueryClient()
  const tools = useTools()
  const editable = list.kind !== 'collection'
  // Two pages that were read at different times may have the same entry.
  const byKey = new Map(items.map((one) => [keyOf(one), one]))
  const [pending, setPending] = useState<Edit[]>([])
  const edited = pending.reduce(afterEdit, [...byKey.values()])

  function edit(change: Edit, send: () => Promise<unknown>) {
    setPending((all) => [...all, change])
    return changeLists(client, send).finally(() =>
      setPending((all) => all.filter((one) => one !== change)),
    )
  }

  function move(key: string, to: number) {
    const entry = byKey.get(key)
    if (entry) edit({ key, to }, () => moveInList(list.id, idOf(entry), to)).catch(toastError)
  }

  function remove(entry: ListItem, place: number) {
    const id = idOf(entry)
    const restore = () => addToList(list.id, [id]).then(() => moveInList(list.id, id, place))
    const run = () => void changeLists(client, restore).catch(toastError)
    const text = texts.removed(titleOfEntry(entry), list.name)
    edit({ key: keyOf(entry) }, () => removeFromList(list.id, [id])).then(
      () => toast({ text, action: { label: toastTexts.undo, run } }),
      toastError,
    )
  }

  function play({ file }: ListItem, place: number) {
    if (file && !isPlayable(file)) tools.go(addressOf({ type: 'file', file }))
    else playFrom(tools, list.id, place, file ?? undefined).catch(toastError)
  }

  function editsOf(entry: ListItem, place: number): ScreenItems {
    const more: MenuItem[] = []
    const moveTo = (label: string, to: number) => ({
      label,
      icon: to < place ? <ArrowUp size={18} /> : <ArrowDown size={18} />,
      onSelect: () => move(keyOf(entry), to),
    })
    const last = list.count - 1
    if (place > 0) more.push(moveTo(texts.moves.top, 0), moveTo(texts.moves.up, place - 1))
    if (place < last) more.push(moveTo(texts.moves.down, place + 1), moveTo(texts.moves.end, last))
    const onSelect = () => remove(entry, place)
    return { first: [{ label: texts.remove, icon: <ListX size={18} />, onSelect }], more }
  }

  const { held, gripOf } = useGrips(edited.length, move)
  return (
    <div>
      <ol aria-label={texts.entries} className={styles.entries}>
        {(held ? afterEdit(edited, held) : edited).map((entry, place) => (
          <EntryRow
            key={keyOf(entry)}
            {...{ entry, place, playing }}
            held={held?.key === keyOf(entry)}
            onPlay={() => play(entry, place)}
          >
            {editable && list.count > 1 && (
              <IconButton
                label={texts.move(titleOfEntry(entry))}
                className={styles.grip}
                {...gripOf(keyOf(entry), place)}
              >
                <GripVertical size={20} aria-hidden="true" />
              </IconButton>
            )}
            {listEntries([entry]).map((card) => (
              <ActionsButton
                key={card.key}
                entry={{ ...card, title: titleOfEntry(entry) }}
                added={editable ? editsOf(entry, place) : undefined}
              />
            ))}
          </EntryRow>
        ))}
      </ol>
      <div aria-live="assertive">
        {held?.byKeys && <p className={toolStyles.hint}>{texts.moving(held.to + 1, list.count)}</p>}
      </div>
    </div>
  )
}
