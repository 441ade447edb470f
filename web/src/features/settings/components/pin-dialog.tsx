import { useState } from 'react'
import { Button } from '@/components/ui/button'
import { Dialog } from '@/components/ui/dialog'
import { Field } from '@/components/ui/field'
import { errorLine } from '@/lib/error-words'
import { call } from '@/lib/http'
import { latinDigits } from '@/lib/language/digits'
import { commonTexts } from '@/lib/texts/common'
import { chooserTexts, profileTexts as texts } from '@/lib/texts/profiles'
import { useProfileChange } from '../api/profiles'
import styles from './settings-page.module.css'

/** Asks for a new PIN twice, and stores it. */
export function PinDialog({ title, onClose }: { title: string; onClose: () => void }) {
  const [pin, setPin] = useState('')
  const [again, setAgain] = useState('')
  const [tried, setTried] = useState(false)
  const save = useProfileChange()
  const valid = /^\d{4,8}$/.test(pin)

  function submit() {
    setTried(true)
    if (valid && pin === again)
      save.mutate(() => call('PUT /api/auth/pin', { body: { pin } }), { onSuccess: onClose })
  }

  const field = (label: string, value: string, set: (value: string) => void, error?: string) => (
    <Field
      {...{ label, value }}
      type="password"
      inputMode="numeric"
      // A browser that saved it as a password would fill it in for anybody.
      autoComplete="one-time-code"
      error={tried ? error : undefined}
      onChange={({ target }) => set(latinDigits(target.value))}
    />
  )
  return (
    <Dialog
      title={title}
      onClose={onClose}
      onSubmit={submit}
      actions={
        <>
          <Button onClick={onClose}>{commonTexts.cancel}</Button>
          <Button look="primary" type="submit">
            {texts.save}
          </Button>
        </>
      }
    >
      <div className={styles.form}>
        {field(texts.newPin, pin, setPin, valid ? undefined : chooserTexts.tooShort)}
        {field(texts.repeatPin, again, setAgain, pin === again ? undefined : texts.pinsDiffer)}
        {save.error && (
          <p role="alert" className={styles.problem}>
            {errorLine(save.error)}
          </p>
        )}
      </div>
    </Dialog>
  )
}
