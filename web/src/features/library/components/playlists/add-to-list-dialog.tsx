import { useQuery, useQueryClient } from '@tanstack/react-query'
import { Check } from 'lucide-react'
import { useEffect, useRef, useState } from 'react'
import { Answered } from '@/components/ui/answered'
import { Button } from '@/components/ui/button'
import { Dialog } from '@/components/ui/dialog'
import { toast, toastError } from '@/components/ui/toast'
import type { Schemas } from '@/lib/api.gen'
import { commonTexts } from '@/lib/texts/common'
import { listTexts } from '@/lib/texts/library'
import { playlistTexts as texts } from '@/lib/texts/playlists'
import { addToList, changeLists, removeFromList } from '../../api/lists'
import { addList, listChoicesQuery } from '../../api/playlists'
import { type Listed, listedAs } from '../../core/lists'
import { describe, onlyFile, type Target } from '../../core/target'
import { titleWithWork } from '../../core/work'
import dialogs from '../dialogs/dialogs.module.css'
import { useTools } from '../tools/tools'
import { ListIcon } from './list-icon'
import { ListNameDialog } from './list-name-dialog'
import styles from './playlists.module.css'

/** Adds the target to a list. A list that has it already is ticked, and choosing that one removes it. */
export function AddToListDialog({ target, onClose }: { target: Target; onClose: () => void }) {
  const client = useQueryClient()
  const tools = useTools()
  const [naming, setNaming] = useState(false)
  const entries: Listed[] = [
    ...target.items.flatMap((item) => listedAs(item) ?? []),
    ...target.unloaded.map((file_id) => ({ file_id })),
  ]
  const choices = useQuery(listChoicesQuery(entries.length === 1 ? entries[0] : undefined))
  const file = onlyFile(target)
  const what = file ? (file.song?.title ?? titleWithWork(file)) : describe(target)
  const rows = useRef<HTMLUListElement>(null)
  useEffect(() => rows.current?.querySelector('button')?.focus(), [choices.isSuccess])

  function choose({ id, name, contains }: Schemas['List']) {
    onClose()
    tools.list.get()?.selectNone()
    changeLists(client, () => (contains ? removeFromList : addToList)(id, entries)).then(
      () => toast({ text: (contains ? texts.removed : texts.added)(what, name) }),
      toastError,
    )
  }

  if (naming)
    return (
      <ListNameDialog
        title={texts.newList}
        send={(name) => addList({ name })}
        onDone={choose}
        onClose={onClose}
      />
    )
  return (
    <Dialog
      title={texts.addTitle(what)}
      onClose={onClose}
      actions={
        <>
          <Button onClick={() => setNaming(true)}>{texts.newList}</Button>
          <Button onClick={onClose}>{commonTexts.cancel}</Button>
        </>
      }
    >
      <Answered query={choices}>
        {({ lists }) => (
          <ul ref={rows} className={styles.choices}>
            {lists.map((list) => (
              <li key={list.id}>
                <button
                  type="button"
                  className={dialogs.pick}
                  aria-pressed={list.contains}
                  onClick={() => choose(list)}
                >
                  {list.contains ? (
                    <Check size={20} strokeWidth={3} aria-hidden="true" />
                  ) : (
                    <ListIcon list={list} size={20} />
                  )}
                  <bdi>{list.name}</bdi>{' '}
                  <span className={dialogs.note}>
                    {list.contains ? texts.remove : listTexts.count(list.count)}
                  </span>
                </button>
              </li>
            ))}
          </ul>
        )}
      </Answered>
    </Dialog>
  )
}
