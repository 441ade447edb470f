import { useState } from 'react'
import { Button } from '@/components/ui/button'
import { ROOT } from '@/config/paths'
import { errorLine } from '@/lib/error-words'
import { commandTexts } from '@/lib/texts/commands'
import { screenNames } from '@/lib/texts/common'
import { dialogTexts as texts } from '@/lib/texts/library'
import { useAddFolder } from '../../api/add-folder'
import { describe, originOf, type Target } from '../../core/target'
import { useTools } from '../tools/tools'
import { FolderPicker } from './folder-picker'
import { NameDialog } from './name-dialog'

/** Moves the target into a folder that is chosen, or into a new one beside the target. */
export function MoveDialog({ target, onClose }: { target: Target; onClose: () => void }) {
  const tools = useTools()
  const origin = originOf(target)
  const [naming, setNaming] = useState(false)
  const add = useAddFolder(origin ?? ROOT)
  const create = (name: string) => {
    // If the dialog is closed meanwhile, nothing is moved.
    if (!add.isPending) add.mutate(name, { onSuccess: ({ id }) => tools.move(target, id) })
  }

  if (naming)
    return (
      <NameDialog
        title={commandTexts.newFolder}
        submit={texts.createAndMove}
        name=""
        error={add.error}
        onSubmit={create}
        onClose={() => setNaming(false)}
      />
    )
  return (
    <FolderPicker
      title={texts.moveTitle(describe(target))}
      rootName={screenNames.library}
      moved={target}
      current={origin}
      error={add.error ? errorLine(add.error) : undefined}
      actions={<Button onClick={() => setNaming(true)}>{commandTexts.newFolder}</Button>}
      onPick={(id) => tools.move(target, id)}
      onCreate={create}
      onClose={onClose}
    />
  )
}
