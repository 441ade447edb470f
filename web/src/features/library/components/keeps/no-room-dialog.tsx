import { Link } from '@tanstack/react-router'
import { Button, buttonClass } from '@/components/ui/button'
import { Dialog } from '@/components/ui/dialog'
import { paths } from '@/config/paths'
import { commonTexts } from '@/lib/texts/common'
import { keepTexts as texts } from '@/lib/texts/keeps'
import styles from '../dialogs/dialogs.module.css'

interface NoRoomDialogProps {
  what: string
  /** The server's sentence, which has the figures. */
  reason: string
  onClose: () => void
}

/** Says that something cannot be kept, and leads to the list in which room can be made. */
export function NoRoomDialog({ what, reason, onClose }: NoRoomDialogProps) {
  return (
    <Dialog
      title={texts.refused(what)}
      onClose={onClose}
      actions={
        <>
          <Button onClick={onClose}>{commonTexts.close}</Button>
          <Link to={paths.keeps} className={buttonClass({ look: 'primary' })}>
            {texts.showList}
          </Link>
        </>
      }
    >
      <p className={styles.text}>{reason}</p>
    </Dialog>
  )
}
