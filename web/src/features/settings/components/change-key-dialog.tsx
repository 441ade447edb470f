import { useQuery } from '@tanstack/react-query'
import { Button } from '@/components/ui/button'
import { copyAndSay } from '@/components/ui/copy'
import { Dialog } from '@/components/ui/dialog'
import { errorLine } from '@/lib/error-words'
import { backupTexts, changeKeyTexts as texts } from '@/lib/texts/admin/backup'
import { commonTexts } from '@/lib/texts/common'
import { newKeyQuery, useChangeKey } from '../api/backup'
import styles from './change-key-dialog.module.css'

interface ChangeKeyDialogProps {
  onChanged: () => void
  onClose: () => void
}

/** Shows a new recovery key. It becomes the library's key only when the administrator has kept it. */
export function ChangeKeyDialog({ onChanged, onClose }: ChangeKeyDialogProps) {
  const { data, error: notLoaded } = useQuery(newKeyQuery)
  const change = useChangeKey()
  const error = notLoaded ?? change.error
  return (
    <Dialog
      title={texts.title}
      onClose={onClose}
      actions={
        <>
          <Button onClick={onClose}>{commonTexts.cancel}</Button>
          <Button
            look="danger"
            disabled={!data || change.isPending}
            onClick={() => data && change.mutate(data.recovery_key, { onSuccess: onChanged })}
          >
            {texts.confirm}
          </Button>
        </>
      }
    >
      <div className={styles.body}>
        {data && (
          <>
            <p>{texts.keep}</p>
            <code className={styles.key}>{data.recovery_key}</code>
            <Button onClick={() => void copyAndSay(data.recovery_key, backupTexts.copied)}>
              {backupTexts.copy}
            </Button>
            <p>{texts.effect}</p>
            <p>{texts.opened(data.secrets)}</p>
          </>
        )}
        {!data && !error && <p>{texts.loading}</p>}
        {error && <p role="alert">{errorLine(error)}</p>}
      </div>
    </Dialog>
  )
}
