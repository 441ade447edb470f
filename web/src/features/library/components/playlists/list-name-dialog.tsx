import { useMutation, useQueryClient } from '@tanstack/react-query'
import type { Schemas } from '@/lib/api.gen'
import { dialogTexts } from '@/lib/texts/library'
import { changeLists } from '../../api/lists'
import { NameDialog } from '../dialogs/name-dialog'

interface ListNameDialogProps {
  title: string
  submit?: string
  name?: string
  send: (name: string) => Promise<Schemas['List']>
  /** By default the dialog just closes. */
  onDone?: (list: Schemas['List']) => void
  onClose: () => void
}

/** Asks for the name of a list, and stays open if the server refuses it. */
export function ListNameDialog(props: ListNameDialogProps) {
  const { title, submit = dialogTexts.create, name = '', send, onClose, onDone = onClose } = props
  const client = useQueryClient()
  const save = useMutation({
    mutationFn: (typed: string) => changeLists(client, () => send(typed)),
  })
  return (
    <NameDialog
      {...{ title, submit, onClose }}
      suggested
      name={name}

      busy={save.isPending}
      error={save.error}
      onSubmit={(typed) => save.mutate(typed, { onSuccess: (list) => onDone(list) })}
    />
  )
}
