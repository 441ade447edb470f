import { Check, Delete, Lock } from 'lucide-react'
import { type ReactNode, useRef, useState } from 'react'
import { Button } from '@/components/ui/button'
import { ApiError } from '@/lib/api-error'
import type { Schemas } from '@/lib/api.gen'
import { ignoreRestOfDoubleClick } from '@/lib/double-click'
import { errorLine } from '@/lib/error-words'
import { isDigit, latinDigits } from '@/lib/language/digits'
import { commonTexts } from '@/lib/texts/common'
import { chooserTexts as texts } from '@/lib/texts/profiles'
import { useSwitchProfile } from '../api/switch-profile'
import { Entrance } from './entrance'
import { useKeys } from './use-keys'
import styles from './who-is-watching.module.css'

const SHORTEST = 4
const LONGEST = 8

interface PinPadProps {
  picture: ReactNode
  /** Says what the PIN is for. */
  purpose: string
  check: ReturnType<typeof useSwitchProfile>
  /** The profile that the login has after the right PIN; missing = the person. */
  profile?: number
  onCancel: () => void
}

/** Asks for the PIN: by touch, with a remote's arrows, or with the digits of a keyboard. */
export function PinPad({ picture, purpose, check, profile, onCancel }: PinPadProps) {
  const [pin, setPin] = useState('')
  const [tooShort, setTooShort] = useState(false)
  const ok = useRef<HTMLButtonElement>(null)

  function edit(next: string) {
    if (check.isPending) return
    setPin(next.slice(0, LONGEST))
    setTooShort(false)
    check.reset()
  }

  function submit() {
    if (check.isPending) return
    setTooShort(pin.length < SHORTEST)
    if (pin.length < SHORTEST) return
    check.mutate({ profile_id: profile ?? null, pin }, { onSettled: () => setPin('') })
  }

  useKeys((key) => {
    if (isDigit(key)) {
      edit(pin + latinDigits(key))
      ok.current?.focus() // so that Enter sends the PIN
    } else if (key === 'Backspace' && pin !== '') edit(pin.slice(0, -1))
    else if (key === 'Escape') onCancel()
    else return false
    return true
  })

  const digit = (n: string) => (
    <button
      key={n}
      type="button"
      data-first-focus={n === '5' || undefined}
      onClick={() => edit(pin + n)}
    >
      {n}
    </button>
  )
  return (
    <Entrance bare>
      <title>{commonTexts.pageTitle(texts.enterPin)}</title>
      <div className={styles.pin}>
        <div className={styles.screen}>
          {picture}
          <div>
            <h1>{texts.enterPin}</h1>
            <p>{purpose}</p>
          </div>
          <div role="status" className={styles.dots}>
            <span className="visually-hidden">{texts.digits(pin.length)}</span>
            {Array.from({ length: Math.max(SHORTEST, pin.length) }, (_, i) => (
              <i key={i} data-filled={i < pin.length || undefined} />
            ))}
          </div>
          <p role="alert">{tooShort ? texts.tooShort : problemOf(check.error)}</p>
        </div>
        <div className={styles.pad} dir="ltr">
          {'123456789'.split('').map(digit)}
          <button type="button" aria-label={texts.erase} onClick={() => edit(pin.slice(0, -1))}>
            <Delete size={24} aria-hidden="true" />
          </button>
          {digit('0')}
          <button
            ref={ok}
            type="button"
            className={styles.ok}
            aria-label={texts.submit}
            onClickCapture={ignoreRestOfDoubleClick}
            onClick={submit}
          >
            <Check size={28} aria-hidden="true" />
          </button>
        </div>
        <div className={styles.screen}>
          <Button onClickCapture={ignoreRestOfDoubleClick} onClick={onCancel}>
            {commonTexts.cancel}
          </Button>
          <p>{texts.forgotten}</p>
        </div>
      </div>
    </Entrance>
  )
}

function problemOf(error: Error | null): string {
  if (error instanceof ApiError) {
    if (error.code === 'pin_required') return ''
    if (error.code === 'wrong_pin') return texts.wrong
    if (error.status === 429) return texts.wait(error.retryAfter ?? 60)
  }
  return error ? errorLine(error) : ''
}

interface PinCheckProps extends Pick<PinPadProps, 'purpose' | 'onCancel'> {
  me: Schemas['User']
  onRight: () => void
}

/** Asks for the PIN, and leaves the login in its profile. */
export function PinCheck({ me, onRight, ...rest }: PinCheckProps) {
  return (
    <PinPad
      {...rest}
      picture={<Lock size={44} strokeWidth={1.6} aria-hidden="true" />}
      check={useSwitchProfile(() => onRight())}
      profile={me.profile?.id}
    />
  )
}
