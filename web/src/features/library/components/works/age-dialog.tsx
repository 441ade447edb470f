import { useMutation, useQueryClient } from '@tanstack/react-query'
import { useState } from 'react'
import { Button } from '@/components/ui/button'
import { Dialog } from '@/components/ui/dialog'
import { Field } from '@/components/ui/field'
import { errorLine } from '@/lib/error-words'
import { onlyDigits } from '@/lib/language/digits'
import { commonTexts } from '@/lib/texts/common'
import { dialogTexts } from '@/lib/texts/library'
import { correctionTexts as texts } from '@/lib/texts/works'
import { setMinAge } from '../../api/works'
import type { Work } from '../../core/work'
import styles from '../dialogs/dialogs.module.css'

/** Corrects the minimum age of a work. */
export function AgeDialog({ work, onClose }: { work: Work; onClose: () => void }) {
  const client = useQueryClient()
  const [age, setAge] = useState(String(work.min_age ?? ''))
  const save = useMutation({
    mutationFn: () => setMinAge(client, work.id, age === '' ? null : Number(age)),
  })
  return (
    <Dialog
      title={texts.ageTitle(work.title)}
      onClose={onClose}
      onSubmit={() => save.mutate(undefined, { onSuccess: onClose })}
      actions={
        <>
          <Button onClick={onClose}>{commonTexts.cancel}</Button>
          <Button look="primary" type="submit">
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
        <p className={styles.text}>{texts.ageHint}</p>
      </div>
    </Dialog>
  )
}
