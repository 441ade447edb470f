import { keepPreviousData, useQuery, useQueryClient } from '@tanstack/react-query'
import { File, Folder, RotateCcw, Trash2 } from 'lucide-react'
import { useState } from 'react'
import { Button, IconButton } from '@/components/ui/button'
import { Notice } from '@/components/ui/notice'
import { Buttons, Page, PageHeader } from '@/components/ui/page'
import { Row, Rows } from '@/components/ui/rows'
import { toastError } from '@/components/ui/toast'
import type { Schemas } from '@/lib/api.gen'
import { formatSize, sayDay } from '@/lib/format'
import { screenNames } from '@/lib/texts/common'
import { cardTexts, dialogTexts } from '@/lib/texts/library'
import { toastTexts } from '@/lib/texts/toasts'
import { trashTexts as texts } from '@/lib/texts/trash'
import { usePendingChanges } from '../../api/changes'
import { emptyTrash, trashQuery } from '../../api/trash'
import type { Ids } from '../../core/target'
import { ConfirmDeletion } from '../dialogs/confirm-deletion'
import { isLoading, Loaded } from '../lists/loaded'
import { useTools } from '../tools/tools'

type Trashed = Schemas['Trashed']

const idsOf = ({ file_id, folder_id }: Trashed): Ids =>
  file_id === null ? { files: [], folders: [folder_id ?? 0] } : { files: [file_id], folders: [] }

/** Deleted files and folders, which can be restored or deleted for good. */
export function TrashPage() {
  const client = useQueryClient()
  const tools = useTools()
  const [page, setPage] = useState(1)
  const trash = useQuery({ ...trashQuery(page), placeholderData: keepPreviousData })
  const [asked, setAsked] = useState<Trashed | 'all'>()
  const leaving = usePendingChanges().filter((one) => one.do === 'restore' || one.do === 'purge')
  const { items: all = [], total = 0, per_page = 1, days } = trash.data ?? {}
  const pages = Math.max(1, Math.ceil(total / per_page))
  if (trash.data && page > pages) setPage(pages)
  const items = all.filter(({ file_id, folder_id }) =>
    leaving.every(({ files, folders }) =>
      file_id === null ? !folders.includes(folder_id ?? 0) : !files.includes(file_id),
    ),
  )

  const restore = (one: Trashed) =>
    tools.change({ do: 'restore', ...idsOf(one) }, toastTexts.restored(one.name))
  const close = () => setAsked(undefined)
  const rule = days === undefined ? '' : days > 0 ? texts.kept(days) : texts.off

  return (
    <Page name={screenNames.trash} busy={isLoading([trash])}>
      <PageHeader
        title={screenNames.trash}
        below={items.some((one) => one.from_backup) ? texts.fromBackup : rule}
      >
        {total > 0 && (
          <Button look="danger" onClick={() => setAsked('all')}>
            {texts.emptyIt}
          </Button>
        )}
      </PageHeader>
      <Loaded sources={[trash]}>
        {items.length === 0 ? (
          <Notice icon={<Trash2 size={30} />} title={texts.empty} />
        ) : (
          <Rows>
            {items.map((one) => (
              <TrashRow
                key={`${one.file_id ?? ''}:${one.folder_id ?? ''}`}
                trashed={one}
                onRestore={() => restore(one)}
                onDelete={() => setAsked(one)}
              />
            ))}
          </Rows>
        )}
        <Buttons>
          {page > 1 && <Button onClick={() => setPage(page - 1)}>{texts.previous}</Button>}
          {page < pages && <Button onClick={() => setPage(page + 1)}>{texts.next}</Button>}
        </Buttons>
      </Loaded>
      {asked && (
        <ConfirmDeletion
          title={asked === 'all' ? texts.emptyTitle : dialogTexts.deleteTitle(asked.name)}
          text={asked === 'all' ? texts.emptyText : dialogTexts.goesForGood(asked.files)}
          deletion={{ ids: asked === 'all' ? undefined : idsOf(asked), inTrash: true }}
          forGood
          onClose={close}
          onConfirm={() => {
            close()
            if (asked === 'all') emptyTrash(client).catch(toastError)
            else tools.change({ do: 'purge', ...idsOf(asked) })
          }}
        />
      )}
    </Page>
  )
}

interface RowProps {
  trashed: Trashed
  onRestore: () => void
  onDelete: () => void
}

function TrashRow({ trashed, onRestore, onDelete }: RowProps) {
  const { name, file_id, files, size, trashed_at, owner_name, from_backup, replaced } = trashed
  const Icon = file_id === null ? Folder : File
  // oxlint-disable-next-line react/purity -- this text depends on the current date
  const now = new Date()
  // A folder of another person was only taken off this person's list.
  const facts =
    owner_name === null
      ? [formatSize(size), sayDay(replaced ? texts.replaced : texts.deleted, trashed_at, now)]
      : [cardTexts.from(owner_name), sayDay(texts.removed, trashed_at, now)]
  if (file_id === null) facts.unshift(cardTexts.files(files))
  if (from_backup || trashed.held) facts.push(texts.staysUntilDecided)
  return (
    <Row icon={Icon} name={name} facts={facts}>
      <Button aria-label={texts.restoreNamed(name)} data-item data-first-focus onClick={onRestore}>
        <RotateCcw size={16} aria-hidden="true" />
        <span>{texts.restore}</span>
      </Button>
      {owner_name === null && (
        <IconButton label={texts.deleteNamed(name)} onClick={onDelete}>
          <Trash2 size={18} aria-hidden="true" />
        </IconButton>
      )}
    </Row>
  )
}
