import { Check, Delete } from 'lucide-react'
import { type KeyboardEvent, useEffect, useRef, useState } from 'react'
import { Button } from '@/components/ui/button'
import { Field } from '@/components/ui/field'
import { WithCode } from '@/components/ui/with-code'
import type { Schemas } from '@/lib/api.gen'
import { ApiError } from '@/lib/api-error'
import { errorLine } from '@/lib/error-words'
import { isTextField } from '@/lib/focus'
import { isDigit } from '@/lib/language/digits'
import { authTexts } from '@/lib/texts/auth'
import { useDelayed } from '@/lib/use-delayed'
import { typeCode } from '../api/type-code'
import { CODE_LENGTH, digitsOf } from '../core/typed-code'
import styles from './typed-code-form.module.css'

const texts = authTexts.typedCode

interface TypedCodeFormProps {
  onLogin: (auth: Schemas['Auth']) => void
  onBack: () => void
}

/** Asks for the code that the bot gives after /login, and sends it with its last digit. */
export function TypedCodeForm({ onLogin, onBack }: TypedCodeFormProps) {
  const [code, setCode] = useState('')
  const [waiting, setWaiting] = useState(false)
  const [problem, setProblem] = useState<string>()
  // By then a wrong code has been refused.
  const asked = useDelayed(waiting, 400)
  const request = useRef<AbortController>(undefined)
  useEffect(() => () => request.current?.abort(), [])

  function submit(digits: string) {
    const { signal } = (request.current = new AbortController())
    setProblem(undefined)
    setWaiting(true)
    typeCode(digits, signal).then(onLogin, (error: unknown) => {
      if (signal.aborted) return
      setWaiting(false)
      setProblem(problemOf(error))
    })
  }

  function change(text: string) {
    const digits = digitsOf(text)
    if (digits === code) return
    request.current?.abort()
    setCode(digits)
    setWaiting(false)
    setProblem(undefined)
    if (digits.length === CODE_LENGTH) submit(digits)
  }

  function onKeyDown(event: KeyboardEvent) {
    if (event.altKey || event.ctrlKey || event.metaKey) return
    // The digit keys of a remote control also work while the focus is on the keypad.
    const outside = !isTextField(event.target)
    if (event.key === 'Escape') onBack()
    else if (outside && isDigit(event.key)) change(code + event.key)
    else if (outside && event.key === 'Backspace' && code !== '') change(code.slice(0, -1))
    else return
    event.preventDefault()
  }

  const digit = (key: string) => (
    <Button key={key} onClick={() => change(code + key)}>
      {key}
    </Button>
  )
  return (
    <form
      className={styles.form}
      onKeyDown={onKeyDown}
      onSubmit={(event) => {
        event.preventDefault()
        if (code.length < CODE_LENGTH) setProblem(texts.short)
        else if (!waiting) submit(code)
      }}
    >
      <div className={styles.words}>
        <h1 className={styles.title}>{texts.title}</h1>
        <p>
          <WithCode text={texts.text} />
        </p>
        <p role="status" className={styles.confirm}>
          {asked && texts.confirm}
        </p>
        {problem !== undefined && (
          <p role="alert" className={styles.problem}>
            {problem}
          </p>
        )}
      </div>
      <div className={styles.entry} dir="ltr">
        <Field
          label={texts.field}
          dir="ltr"
          inputMode="numeric"
          autoComplete="one-time-code"
          autoFocus
          value={code}
          onChange={(event) => change(event.target.value)}
        />
        <div className={styles.keypad} role="group" aria-label={texts.keypad}>
          {'123456789'.split('').map(digit)}
          <Button onClick={() => change(code.slice(0, -1))}>
            <Delete size={24} role="img" aria-label={texts.erase} />
          </Button>
          {digit('0')}
          <Button type="submit" look="primary">
            <Check size={24} role="img" aria-label={texts.submit} />
          </Button>
        </div>
      </div>
      <Button className={styles.back} onClick={onBack}>
        {texts.back}
      </Button>
    </form>
  )
}

function problemOf(error: unknown): string {
  const code = error instanceof ApiError ? error.code : undefined
  if (code === 'authorization_pending') return texts.unknown
  if (code === 'code_expired') return texts.expired
  if (code === 'access_denied') return texts.refused
  return errorLine(error)
}
