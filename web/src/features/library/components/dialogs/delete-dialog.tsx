import { useInfiniteQuery, useQueries, useQuery } from '@tanstack/react-query'
import { ROOT } from '@/config/paths'
import { ApiError } from '@/lib/api-error'
import { errorLine } from '@/lib/error-words'
import { foldersQuery } from '@/lib/folders'
import { isLastCopy, isPlayable } from '@/lib/media-file'
import { dialogTexts as texts } from '@/lib/texts/library'
import { seriesListQuery } from '../../api/series'
import { trashDaysQuery } from '../../api/trash'
import { workQuery } from '../../api/works'
import { fileOf, isReceived, type Item } from '../../core/item'
import { describe, idsOf, type Target, workIdsOf } from '../../core/target'
import { itemsBehind, worksToRead } from '../../core/titles'
import { folderById } from '../../core/tree'
import { useTools } from '../tools/tools'
import { ConfirmDeletion } from './confirm-deletion'

/** Returns the target with the files that its works, series and episodes have now, because these may change while the question is open. */
function usePresentFiles(asked: Target) {
  const works = useQueries({ queries: worksToRead(asked).map(workQuery) })
  const listed = useInfiniteQuery({ ...seriesListQuery(asked.folder ?? ROOT), enabled: false }).data
  const cards = asked.items.flatMap<Item>((item) => {
    if (item.type !== 'series' || asked.folder === undefined) return item
    const series = listed?.find(({ key }) => key === item.series.key)
    return series ? { ...item, series } : []
  })
  const error =
    cards.length < asked.items.length
      ? new ApiError(404, 'not_found', '')
      : works.find((one) => one.error)?.error
  const read = works.flatMap(({ data }) => data ?? [])
  const behind = cards.map((card) => itemsBehind(card, read))
  // An episode is one item, and its other versions are only files.
  const target = { ...asked, items: behind.flatMap((all) => all.slice(0, 1)) }
  const versions = behind.flatMap((all) => all.slice(1).flatMap((item) => fileOf(item) ?? []))
  const whole = new Set(workIdsOf(target))
  const ofWorks = read.flatMap(({ id, files }) => (whole.has(id) ? files : []))
  return {
    target: { ...target, files: [...ofWorks, ...versions].map(({ id }) => id) },
    hasWholeWorks: ofWorks.length > 1,
    lastCopies: behind
      .flat()
      .flatMap((item) => fileOf(item) ?? [])
      .filter(isLastCopy).length,
    error,
  }
}

/** Only the server knows what goes along with single files. The counts of works and folders include it. */
function mayHaveCompanions({ items, unloaded, survivors }: Target): boolean {
  const takesSome = (item: Item) =>
    item.type === 'series' || (item.type === 'file' && isPlayable(item.file))
  return survivors === undefined && (unloaded.length > 0 || items.some(takesSome))
}

/** Says how many files would go, and whether they could be restored. */
export function DeleteDialog({ target: asked, onClose }: { target: Target; onClose: () => void }) {
  const tools = useTools()
  const trash = useQuery(trashDaysQuery)
  const { target, hasWholeWorks, lastCopies, error: unread } = usePresentFiles(asked)
  const [days, error] = unread ? [undefined, unread] : [trash.data, trash.error]
  const ids = idsOf(target)
  // Files may arrive in a folder while this question is open, and they would go with it.
  const { data: folders = [] } = useQuery(foldersQuery(ids.folders))
  const files = target.items.reduce((sum, item) => {
    if (item.type !== 'folder' || isReceived(item)) return sum
    return sum + (folderById(folders, item.folder.id) ?? item.folder).total_count
  }, ids.files.length)
  const fate = days === 0 ? texts.goesForGood(files) : texts.goesToTrash(files, days ?? 0)
  const extent = hasWholeWorks ? `${texts.wholeWorks} ` : ''
  const uncounted = mayHaveCompanions(target) ? ` ${texts.withCompanions}` : ''
  return (
    <ConfirmDeletion
      title={texts.deleteTitle(describe(target))}
      text={days !== undefined ? extent + fate + uncounted : error ? errorLine(error) : ''}
      deletion={{ ids }}
      forGood={days === 0}
      marked={lastCopies}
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
