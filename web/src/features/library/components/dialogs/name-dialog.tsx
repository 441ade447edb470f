import { useState } from 'react'
import { Button } from '@/components/ui/button'
import { Dialog } from '@/components/ui/dialog'
import { Field } from '@/components/ui/field'
import { errorLine } from '@/lib/error-words'
import { commonTexts } from '@/lib/texts/common'
import { dialogTexts } from '@/lib/texts/library'

interface NameDialogProps {
  title: string
  submit: string
  name: string
  /** Only the part of the name before its ending is selected. */
  hasEnding?: boolean
  /** The name is only a suggestion, so it is submitted unchanged too. */
  suggested?: boolean
  busy?: boolean
  error?: Error | null
  onSubmit: (name: string) => void
  onClose: () => void
}

/** Asks for a name. */
export function NameDialog(props: NameDialogProps) {
  const { title, submit, name, hasEnding, busy = false, error, onSubmit, onClose } = props
  const [value, setValue] = useState(name)
  return (
    <Dialog
      title={title}
      onClose={onClose}
      onSubmit={() => {
        if (value.trim() === name && !props.suggested) onClose()
        else if (!busy) onSubmit(value.trim())
      }}
      actions={
        <>
          <Button onClick={onClose}>{commonTexts.cancel}</Button>
          <Button look="primary" type="submit" disabled={value.trim() === ''}>
            {submit}
          </Button>
        </>
      }
    >
      <Field
        label={dialogTexts.name}
        value={value}
        maxLength={255}
        error={error ? errorLine(error) : undefined}
        onChange={(event) => setValue(event.target.value)}
        onFocus={({ target }) => {
          const ending = hasEnding ? value.lastIndexOf('.') : -1
          target.setSelectionRange(0, ending > 0 ? ending : value.length)
        }}
      />
    </Dialog>
  )
}
