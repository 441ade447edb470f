import { useQuery } from '@tanstack/react-query'
import { CloudOff, Smartphone, ShieldX, TimerReset, Unplug } from 'lucide-react'
import { useRef, useState } from 'react'
import { flushSync } from 'react-dom'
import { Button } from '@/components/ui/button'
import { ErrorNotice, Notice } from '@/components/ui/notice'
import { WithCode } from '@/components/ui/with-code'
import { isInstalled, isPhone } from '@/lib/device'
import { ignoreRestOfDoubleClick } from '@/lib/double-click'
import { asSentence } from '@/lib/language/sentences'
import { useTvLayout } from '@/lib/preferences'
import { authTexts } from '@/lib/texts/auth'
import { errorTexts } from '@/lib/texts/common'
import { outageQuery } from '../api/outage'
import type { LoginState } from '../core/login-by-code'
import { CodePanel, CodeSkeleton, PhonePanel } from './code-panel'
import { Countdown } from './countdown'
import { Entrance } from './entrance'
import styles from './login-page.module.css'
import { TypedCodeForm } from './typed-code-form'
import { useEnter } from './use-enter'
import { useLoginByCode } from './use-login-by-code'

const texts = authTexts.shownCode

/** Login by a code that this page shows, or by one from the bot. `next` is the screen to come back to. */
export function LoginPage({ next }: { next?: string }) {
  const enter = useEnter(next)
  const { state, again } = useLoginByCode(enter)
  const [typing, setTyping] = useState(false)
  const [folded, setFolded] = useState(isPhone)
  // Without a link to the bot, only the other ways are left.
  const short = folded && (state.step === 'waiting' ? !!state.code.link : state.step !== 'limited')
  // A television shows only its code, as long as it gets one.
  const oneWay = useTvLayout() && state.step !== 'limited'
  const outage = useQuery(outageQuery).data
  const otherWay = useRef<HTMLButtonElement>(null)
  function unfold() {
    flushSync(() => setFolded(false))
    otherWay.current?.focus({ preventScroll: true }) // the pressed button is gone
  }
  return (
    <Entrance>
      {outage && (
        <div role="alert" className={styles.outage}>
          <CloudOff size={24} aria-hidden="true" />
          <p>
            <b>{asSentence(errorTexts.noTelegram.title)}</b> {authTexts.outage}
          </p>
        </div>
      )}
      {typing ? (
        <TypedCodeForm onLogin={enter} onBack={() => setTyping(false)} />
      ) : (
        <>
          <ShownCode state={state} short={short} onAgain={again} />
          {state.step === 'unencrypted' || oneWay ? null : short ? (
            <button type="button" className={styles.unfold} onClick={unfold}>
              {texts.otherWays}
            </button>
          ) : (
            <div className={styles.others}>
              <Button
                ref={otherWay}
                data-first-focus
                onClickCapture={ignoreRestOfDoubleClick}
                onClick={() => setTyping(true)}
              >
                {texts.typeInstead}
              </Button>
              {/* The bot's link opens in the browser, whose login an app on an iPhone does not share. */}
              {!isInstalled() && (
                <p>
                  <WithCode text={texts.linkInstead} />
                </p>
              )}
            </div>
          )}
        </>
      )}
    </Entrance>
  )
}

interface ShownCodeProps {
  state: LoginState
  /** Shows only the way through Telegram on this device. */
  short: boolean
  onAgain: () => void
}

function ShownCode({ state, short, onAgain }: ShownCodeProps) {
  switch (state.step) {
    case 'starting':
      return <CodeSkeleton short={short} />
    case 'waiting':
      return short ? <PhonePanel {...state} /> : <CodePanel {...state} />
    case 'refused':
      return (
        <Notice
          heading="h1"
          role="alert"
          icon={<ShieldX size={30} />}
          title={texts.refused.title}
          actions={
            <Button look="primary" autoFocus onClick={onAgain}>
              {texts.newCode}
            </Button>
          }
        >
          {texts.refused.text}
        </Notice>
      )
    case 'expired':
      return (
        <Notice
          heading="h1"
          role="status"
          icon={<TimerReset size={30} />}
          title={texts.expired.title}
        >
          {texts.expired.text}
        </Notice>
      )
    case 'limited':
      return (
        <Notice
          heading="h1"
          role="status"
          icon={<Smartphone size={30} />}
          title={texts.limited.title}
        >
          {texts.limited.text(<Countdown until={state.until} />)}
        </Notice>
      )
    case 'unencrypted':
      return <ErrorNotice heading="h1" error={state.error} onRetry={onAgain} />
    case 'away':
      return (
        <Notice heading="h1" role="alert" icon={<Unplug size={30} />} title={texts.away.title}>
          {state.reason ?? texts.away.text}
        </Notice>
      )
  }
}
