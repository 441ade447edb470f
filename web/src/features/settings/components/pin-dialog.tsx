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

interface Props {
  title: string
  text?: string
  cancel?: string
  /** What happens to the current PIN. Missing: there is none. */
  current?: 'change' | 'remove'
  onClose: () => void
}

const isPin = (text: string) => /^\d{4,8}$/.test(text)

/** Sets, changes or removes the PIN. A new one is asked for twice. */
export function PinDialog({ title, text, cancel = commonTexts.cancel, current, onClose }: Props) {
  const [old, setOld] = useState('')
  const [pin, setPin] = useState('')
  const [again, setAgain] = useState('')
  const [tried, setTried] = useState(false)
  const save = useProfileChange()
  const removes = current === 'remove'
  // The server knows whether this login is new enough to need no current PIN.
  const validOld = old === '' || isPin(old)

  function submit() {
    setTried(true)
    if (save.isPending || !validOld || (!removes && (!isPin(pin) || pin !== again))) return
    const body = { pin: removes ? null : pin, old_pin: old || undefined }
    save.mutate(() => call('PUT /api/auth/pin', { body }), { onSuccess: onClose })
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
          <Button onClick={onClose}>{cancel}</Button>
          <Button look={removes ? 'danger' : 'primary'} type="submit">
            {removes ? texts.remove : texts.save}
          </Button>
        </>
      }
    >
      <div className={styles.form}>
        {text && <p>{text}</p>}
        {current && (
          <>
            {field(texts.currentPin, old, setOld, validOld ? undefined : chooserTexts.tooShort)}
            <p>{texts.withoutCurrentPin}</p>
          </>
        )}
        {!removes && (
          <>
            {field(texts.newPin, pin, setPin, isPin(pin) ? undefined : chooserTexts.tooShort)}
            {field(texts.repeatPin, again, setAgain, pin === again ? undefined : texts.pinsDiffer)}
          </>
        )}
        {save.error && (
          <p role="alert" className={styles.problem}>
            {errorLine(save.error)}
          </p>
        )}
      </div>
    </Dialog>
  )
}
