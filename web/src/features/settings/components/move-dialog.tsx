import { House, Megaphone, TriangleAlert } from 'lucide-react'
import { ConfirmDialog } from '@/components/ui/confirm-dialog'
import { Row, Rows } from '@/components/ui/rows'
import { errorLine } from '@/lib/error-words'
import { formatSize } from '@/lib/format'
import { moveTexts as texts } from '@/lib/texts/admin/storage'
import { type MovePlan, useStartMove } from '../api/storage'

const FATES = [
  ['reposted', Megaphone],
  ['from_home', House],
  ['lost', TriangleAlert],
] as const

interface MoveDialogProps {
  plan: MovePlan
  onStarted: () => void
  onClose: () => void
}

/** Says what a move will do with the files, and starts it. */
export function MoveDialog({ plan, onStarted, onClose }: MoveDialogProps) {
  const start = useStartMove(plan, onStarted)
  const refused = plan.lost.files > 0 && plan.reposted.files === 0
  return (
    <ConfirmDialog
      title={texts.question(plan.title)}
      text={texts.promise}
      confirm={texts.start}
      danger={plan.lost.files > 0}
      onConfirm={start.isPending ? undefined : () => start.mutate()}
      onClose={onClose}
    >
      <Rows>
        {FATES.filter(([fate]) => plan[fate].files > 0).map(([fate, icon]) => (
          <Row
            key={fate}
            icon={icon}
            name={texts.fates[fate](plan[fate].files)}
            facts={[formatSize(plan[fate].bytes), texts.fateHints[fate]]}
          />
        ))}
      </Rows>
      {refused && <p>{texts.addBotFirst}</p>}
      {start.error && <p role="alert">{errorLine(start.error)}</p>}
    </ConfirmDialog>
  )
}
