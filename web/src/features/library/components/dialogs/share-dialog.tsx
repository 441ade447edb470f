import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { Button } from '@/components/ui/button'
import { Choice, optionsOf } from '@/components/ui/choice'
import { Dialog } from '@/components/ui/dialog'
import { toast } from '@/components/ui/toast'
import { errorLine } from '@/lib/error-words'
import type { Folder } from '@/lib/media-file'
import { commonTexts } from '@/lib/texts/common'
import { dialogTexts as texts } from '@/lib/texts/library'
import { toastTexts } from '@/lib/texts/toasts'
import { type Share, sharesQuery, useSetShares } from '../../api/shares'
import styles from './dialogs.module.css'

type Right = keyof typeof texts.rights

/** Chooses who can see a folder, and who can add to it. */
export function ShareDialog({ folder, onClose }: { folder: Folder; onClose: () => void }) {
  const stored = useQuery(sharesQuery(folder.id))
  const [edited, setEdited] = useState<Share[]>()
  const save = useSetShares(folder.id)
  const onSuccess = () => {
    onClose()
    toast({ text: toastTexts.shared(folder.name) })
  }
  const shares = edited ?? stored.data?.shares ?? []
  const error = save.error ?? stored.error

  function rightOf(id: number | null): Right {
    const share = shares.find((one) => one.user_id === id)
    return share === undefined ? 'none' : share.can_add ? 'add' : 'view'
  }
  function setRight(id: number | null, right: Right) {
    const others = shares.filter((one) => one.user_id !== id)
    setEdited(right === 'none' ? others : [...others, { user_id: id, can_add: right === 'add' }])
  }
  // Nobody can have less than everybody has.
  const ownChoices = { ...texts.rights, ...(rightOf(null) !== 'none' && { none: texts.likeAll }) }

  return (
    <Dialog
      wide
      title={texts.shareTitle(folder.name)}
      onClose={onClose}
      onSubmit={() => {
        if (edited === undefined) onClose()
        else if (!save.isPending) save.mutate(edited, { onSuccess })
      }}
      actions={
        <>
          <Button onClick={onClose}>{commonTexts.cancel}</Button>
          <Button look="primary" type="submit">
            {texts.save}
          </Button>
        </>
      }
    >
      <p className={styles.text}>{texts.shareText}</p>
      {stored.data && (
        <ul className={styles.people}>
          {[{ id: null, name: texts.everybody }, ...stored.data.people].map(({ id, name }) => (
            <li key={id}>
              <bdi>{name}</bdi>
              <Choice
                label={name}
                options={optionsOf(id === null ? texts.rights : ownChoices)}
                value={rightOf(id)}
                onChange={(right) => setRight(id, right)}
              />
            </li>
          ))}
        </ul>
      )}
      {stored.data?.people.length === 0 && <p className={styles.text}>{texts.nobodyElse}</p>}
      {error && (
        <p role="alert" className={styles.error}>
          {errorLine(error)}
        </p>
      )}
    </Dialog>
  )
}
