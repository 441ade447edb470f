import { useQuery } from '@tanstack/react-query'
import { Link, Navigate, useLocation } from '@tanstack/react-router'
import { Link2Off } from 'lucide-react'
import { useEffect, useState } from 'react'
import { Button, buttonClass } from '@/components/ui/button'
import { ErrorNotice, Notice } from '@/components/ui/notice'
import { WithCode } from '@/components/ui/with-code'
import { paths } from '@/config/paths'
import { ApiError, needsHTTPS } from '@/lib/api-error'
import { ignoreRestOfDoubleClick } from '@/lib/double-click'
import { errorLine } from '@/lib/error-words'
import type { Schemas } from '@/lib/api.gen'
import { authTexts } from '@/lib/texts/auth'
import { linkQuery, useLinkLogin } from '../api/web-link'
import { initData } from '../core/init-data'
import { linkKey } from '../core/link-key'
import { knownName } from '@/lib/name-of'
import { Avatar } from './avatar'
import { Entrance } from './entrance'
import styles from './link-page.module.css'
import { LoginGuard } from './login-guard'
import { MiniApp } from './mini-app'
import { NewTab } from './new-tab'
import { useEnter } from './use-enter'

const texts = authTexts.link

/**
 * Login by the bot: its one-time link, which is spent by a press only, or its button that opens
 * the app inside Telegram. What logs in leaves the address at once.
 */
export function LinkPage() {
  const hash = useLocation({ select: (at) => at.hash })
  const inAddress = linkKey(hash) ?? initData(hash)
  const [secret, setSecret] = useState({ key: linkKey(hash), words: initData(hash) })
  const found = secret.key ?? secret.words
  if (inAddress !== undefined && inAddress !== found) {
    setSecret({ key: linkKey(hash), words: initData(hash) })
  }

  useEffect(() => {
    if (inAddress !== undefined) window.history.replaceState(window.history.state, '', paths.link)
  }, [inAddress])

  // A reload has lost the key. The link itself may still work.
  if (found === undefined) return <Navigate to={paths.login} replace />
  return (
    <LoginGuard>
      <Entrance>
        {secret.key !== undefined ? (
          <LinkLogin linkKey={found} />
        ) : window.parent === window ? (
          <MiniApp words={found} />
        ) : (
          <NewTab words={found} />
        )}
      </Entrance>
    </LoginGuard>
  )
}

function LinkLogin({ linkKey }: { linkKey: string }) {
  const link = useQuery(linkQuery(linkKey))
  const login = useLinkLogin(useEnter())
  if (isDead(link.error) || isDead(login.error)) return <DeadLink />
  if (link.isError)
    return <ErrorNotice heading="h1" error={link.error} onRetry={() => void link.refetch()} />
  return (
    <div className={styles.welcome} aria-busy={link.isPending}>
      {link.data && <Welcome user={link.data} />}
      <Button
        look="primary"
        large
        disabled={link.isPending}
        onClickCapture={ignoreRestOfDoubleClick}
        // It stays enabled during the login, because a disabled button would lose the focus.
        onClick={() => {
          if (login.isIdle || login.isError) login.mutate(linkKey)
        }}
      >
        {link.data ? texts.logInAs(knownName(link.data)) : texts.loading}
      </Button>
      {login.isError && (
        <p role="alert" className={styles.error}>
          {errorLine(login.error)}
        </p>
      )}
    </div>
  )
}

function Welcome({ user }: { user: Schemas['User'] }) {
  return (
    <>
      <Avatar user={user} large />
      <h1 className={styles.title}>{texts.title}</h1>
      <p className={styles.text}>
        {user.username && (
          <>
            <bdi>@{user.username}</bdi> ·{' '}
          </>
        )}
        {texts.stays}
      </p>
    </>
  )
}

function DeadLink() {
  return (
    <Notice
      heading="h1"
      icon={<Link2Off size={30} />}
      title={texts.dead.title}
      actions={
        <Link to={paths.login} className={buttonClass({ look: 'primary' })}>
          {authTexts.logInWithCode}
        </Link>
      }
    >
      <WithCode text={texts.dead.text} />
    </Notice>
  )
}

function isDead(error: unknown): boolean {
  if (needsHTTPS(error)) return false
  return (
    error instanceof ApiError && error.status >= 400 && error.status < 500 && error.status !== 429
  )
}
