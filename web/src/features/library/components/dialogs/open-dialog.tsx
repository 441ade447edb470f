import { lazy, Suspense } from 'react'
import { unreachable } from '@/lib/api-error'
import { useStore } from '@/lib/store'
import { commandTexts } from '@/lib/texts/commands'
import { keepTexts } from '@/lib/texts/keeps'
import { dialogTexts as texts } from '@/lib/texts/library'
import { lastCopyTexts } from '@/lib/texts/storage'
import { toastTexts } from '@/lib/texts/toasts'
import { useAddFolder } from '../../api/add-folder'
import { keepName } from '../../core/keeps'
import { describe } from '../../core/target'
import { HouseDialog } from '../keeps/house-dialog'
import { NoRoomDialog } from '../keeps/no-room-dialog'
import { AddLinkDialog } from '../links/link-dialogs'
import { useTools } from '../tools/tools'
import { AgeDialog, AgesDialog } from '../works/age-dialog'
import { RegroupDialog } from '../works/regroup-dialog'
import { CommandPalette } from './command-palette'
import { ConfirmDialog } from '@/components/ui/confirm-dialog'
import { DeleteDialog } from './delete-dialog'
import { DetailsDialog } from './details-dialog'
import { HelpDialog } from './help-dialog'
import { MoveDialog } from './move-dialog'
import { NameDialog } from './name-dialog'
import { RenameDialog } from './rename-dialog'
import { ShareDialog } from './share-dialog'

const AddToListDialog = lazy(() =>
  import('../playlists/add-to-list-dialog').then(
    (loaded) => ({ default: loaded.AddToListDialog }),
    () => Promise.reject(unreachable()),
  ),
)

const EditDialog = lazy(() =>
  import('../works/edit-dialog').then(
    (loaded) => ({ default: loaded.EditDialog }),
    () => Promise.reject(unreachable()),
  ),
)

const TracksDialog = lazy(() =>
  import('./tracks-dialog').then(
    (loaded) => ({ default: loaded.TracksDialog }),
    () => Promise.reject(unreachable()),
  ),
)

/** The dialog that is open, if any. */
export function OpenDialog() {
  const tools = useTools()
  const question = useStore(tools.question)
  const onClose = () => tools.ask(undefined)
  switch (question?.ask) {
    case undefined:
      return null
    case 'rename':
      return <RenameDialog item={question.item} refused={question.refused} onClose={onClose} />
    case 'give': {
      const { target, to } = question
      const owner = to.owner_name ?? ''
      return (
        <ConfirmDialog
          title={texts.giveTitle(describe(target), owner)}
          text={texts.giveText(to.name, owner)}
          confirm={texts.move}
          onClose={onClose}
          onConfirm={() => tools.move(target, to.id, true)}
        />
      )
    }
    case 'separate': {
      const what = question.file.file_name
      const files = [question.file.id]
      return (
        <ConfirmDialog
          title={texts.separateTitle(what)}
          text={texts.separateText}
          confirm={texts.separate}
          onClose={onClose}
          onConfirm={() => {
            onClose()
            tools.change({ do: 'separate', files, folders: [] }, toastTexts.separated(what))
          }}
        />
      )
    }
    case 'stop-keeping':
      return (
        <ConfirmDialog
          title={lastCopyTexts.stopTitle(keepName(question.keep))}
          text={`${lastCopyTexts.warning(question.keep.last_copies ?? 0)} ${lastCopyTexts.sendFirst}`}
          confirm={keepTexts.stop}
          danger
          onClose={onClose}
          onConfirm={() => {
            onClose()
            tools.stopKeepingConfirmed(question.keep)
          }}
        />
      )
    case 'move':
      return <MoveDialog target={question.target} onClose={onClose} />
    case 'list':
      return (
        <Suspense>
          <AddToListDialog target={question.target} onClose={onClose} />
        </Suspense>
      )
    case 'delete':
      return <DeleteDialog target={question.target} onClose={onClose} />
    case 'new-folder':
      return <NewFolderDialog parent={question.parent} onClose={onClose} />
    case 'share':
      return <ShareDialog folder={question.folder} onClose={onClose} />
    case 'link':
      return <AddLinkDialog item={question.item} onClose={onClose} />
    case 'tracks':
      return (
        <Suspense>
          <TracksDialog file={question.file} onClose={onClose} />
        </Suspense>
      )
    case 'details':
      return <DetailsDialog file={question.file} onClose={onClose} />
    case 'regroup':
      return <RegroupDialog files={question.files} onClose={onClose} />
    case 'age':
      return <AgeDialog work={question.work} onClose={onClose} />
    case 'ages':
      return <AgesDialog target={question.target} onClose={onClose} />
    case 'edit':
      return (
        <Suspense>
          <EditDialog work={question.work} isShown={question.isShown} onClose={onClose} />
        </Suspense>
      )
    case 'house':
      return <HouseDialog {...question} onClose={onClose} />
    case 'no-room':
      return <NoRoomDialog what={question.what} reason={question.reason} onClose={onClose} />
    case 'palette':
      return <CommandPalette situation={question.situation} onClose={onClose} />
    case 'help':
      return <HelpDialog onClose={onClose} />
  }
}

function NewFolderDialog({ parent, onClose }: { parent: number; onClose: () => void }) {
  const add = useAddFolder(parent)
  return (
    <NameDialog
      title={commandTexts.newFolder}
      submit={texts.create}
      name=""
      busy={add.isPending}
      error={add.error}
      onSubmit={(name) => add.mutate(name, { onSuccess: onClose })}
      onClose={onClose}
    />
  )
}
