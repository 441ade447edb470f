import { useQueryClient } from '@tanstack/react-query'
import { useState } from 'react'
import { Button } from '@/components/ui/button'
import { Dialog } from '@/components/ui/dialog'
import { Field } from '@/components/ui/field'
import { toast } from '@/components/ui/toast'
import { errorLine } from '@/lib/error-words'
import { onlyDigits } from '@/lib/language/digits'
import { commonTexts } from '@/lib/texts/common'
import { dialogTexts } from '@/lib/texts/library'
import { correctionTexts as texts } from '@/lib/texts/works'
import { useSave } from '../../api/use-save'
import { setMinAge, setMinAges } from '../../api/works'
import type { Target } from '../../core/target'
import type { Work } from '../../core/work'
import styles from '../dialogs/dialogs.module.css'

/** Corrects the minimum age of a work. */
export function AgeDialog({ work, onClose }: { work: Work; onClose: () => void }) {
  const client = useQueryClient()
  return (
    <AgeForm
      title={texts.ageTitle(work.title)}
      first={work.min_age}
      hint={texts.ageHint}
      store={(age) => setMinAge(client, work.id, age)}
      onClose={onClose}
    />
  )
}

/** Gives all films and series of a selection the same minimum age. */
export function AgesDialog({ target, onClose }: { target: Target; onClose: () => void }) {
  const client = useQueryClient()
  async function store(age: number | null) {
    if (age !== null) toast({ text: texts.agesSaved(await setMinAges(client, target, age)) })
  }
  return (
    <AgeForm
      title={texts.ageOfSelection}
      hint={texts.ageOfSelectionHint}
      required
      store={store}
      onClose={onClose}
    />
  )
}

interface AgeFormProps {
  title: string
  hint: string
  required?: boolean
  first?: number | null
  store: (age: number | null) => Promise<void>
  onClose: () => void
}

function AgeForm({ title, hint, required, first, store, onClose }: AgeFormProps) {
  const [age, setAge] = useState(String(first ?? ''))
  const save = useSave(() => store(age === '' ? null : Number(age)))
  return (
    <Dialog
      title={title}
      onClose={onClose}
      onSubmit={() => save.mutate(undefined, { onSuccess: onClose })}
      actions={
        <>
          <Button onClick={onClose}>{commonTexts.cancel}</Button>
          <Button
            look="primary"
            type="submit"
            disabled={save.isPending || (required && age === '')}
          >
            {dialogTexts.save}
          </Button>
        </>
      }
    >
      <div className={styles.form}>
        <Field
          label={texts.ageField}
          inputMode="numeric"
          maxLength={2}
          value={age}
          error={save.error ? errorLine(save.error) : undefined}
          onFocus={({ target }) => target.select()}
          onChange={({ target }) => setAge(onlyDigits(target.value))}
        />
        <p className={styles.text}>{hint}</p>
      </div>
    </Dialog>
  )
}
