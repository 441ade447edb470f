import { useQuery } from '@tanstack/react-query'
import { useChannels } from '@/lib/channels'
import { errorLine } from '@/lib/error-words'
import { channelTexts } from '@/lib/texts/channels'
import { dialogTexts as texts } from '@/lib/texts/library'
import { trashDaysQuery } from '../../api/trash'
import { isReceived } from '../../core/item'
import { describe, idsOf, type Target } from '../../core/target'
import { useTools } from '../tools/tools'
import { ConfirmDialog } from '@/components/ui/confirm-dialog'

/** Says how many files would go, and whether they could be restored. */
export function DeleteDialog({ target, onClose }: { target: Target; onClose: () => void }) {
  const tools = useTools()
  const { data: days, error } = useQuery(trashDaysQuery)
  const files = target.items.reduce(
    (sum, item) =>
      sum + (item.type === 'folder' && !isReceived(item) ? item.folder.total_count : 0),
    idsOf(target).files.length,
  )
  const note = useChannels().length > 0 ? ` ${channelTexts.postsStay}` : ''
  const fate = days === 0 ? texts.goesForGood(files) + note : texts.goesToTrash(files, days ?? 0)
  const extent = (target.files?.length ?? 0) > 1 ? `${texts.wholeWorks} ` : ''
  return (
    <ConfirmDialog
      title={texts.deleteTitle(describe(target))}
      text={days !== undefined ? extent + fate : error ? errorLine(error) : ''}
      confirm={days === 0 ? texts.forGood : texts.toTrash}
      danger
      onClose={onClose}
      onConfirm={
        days === undefined
          ? undefined
          : () => {
              onClose()
              tools.removeConfirmed(target, days)
            }
      }
    />
  )
}
