import { useQueries, useQuery } from '@tanstack/react-query'
import { errorLine } from '@/lib/error-words'
import { foldersQuery } from '@/lib/folders'
import { isLastCopy } from '@/lib/media-file'
import { dialogTexts as texts } from '@/lib/texts/library'
import { trashDaysQuery } from '../../api/trash'
import { workQuery } from '../../api/works'
import { fileOf, isReceived } from '../../core/item'
import { describe, idsOf, type Target, workIdsOf } from '../../core/target'
import { folderById } from '../../core/tree'
import { useTools } from '../tools/tools'
import { ConfirmDeletion } from './confirm-deletion'

/** Says how many files would go, and whether they could be restored. */
export function DeleteDialog(props: { target: Target; onClose: () => void }) {
  const { onClose } = props
  const tools = useTools()
  const trash = useQuery(trashDaysQuery)
  // Files may join or leave a work while this question is open.
  const works = useQueries({ queries: workIdsOf(props.target).map(workQuery) })
  const ofWorks = works.flatMap(({ data }) => data?.files.map(({ id }) => id) ?? [])
  const target = { ...props.target, files: ofWorks }
  const error = [trash, ...works].find((one) => one.error)?.error
  const days = works.every((one) => one.isSuccess) ? trash.data : undefined
  const ids = idsOf(target)
  // Files may arrive in a folder while this question is open, and they would go with it.
  const { data: folders = [] } = useQuery(foldersQuery(ids.folders))
  const files = target.items.reduce((sum, item) => {
    if (item.type !== 'folder' || isReceived(item)) return sum
    return sum + (folderById(folders, item.folder.id) ?? item.folder).total_count
  }, ids.files.length)
  const fate = days === 0 ? texts.goesForGood(files) : texts.goesToTrash(files, days ?? 0)
  const extent = ofWorks.length > 1 ? `${texts.wholeWorks} ` : ''
  return (
    <ConfirmDeletion
      title={texts.deleteTitle(describe(target))}
      text={days !== undefined ? extent + fate : error ? errorLine(error) : ''}
      deletion={{ ids }}
      forGood={days === 0}
      marked={target.items.flatMap((item) => fileOf(item) ?? []).filter(isLastCopy).length}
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
