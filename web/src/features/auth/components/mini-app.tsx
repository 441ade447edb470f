import { Link } from '@tanstack/react-router'
import { Link2Off } from 'lucide-react'
import { useEffect, useRef } from 'react'
import { buttonClass } from '@/components/ui/button'
import { ErrorNotice, Notice } from '@/components/ui/notice'
import { paths } from '@/config/paths'
import { ApiError, needsHTTPS } from '@/lib/api-error'
import { authTexts } from '@/lib/texts/auth'
import { useMiniAppLogin } from '../api/mini-app'
import { useEnter } from './use-enter'

const texts = authTexts.inTelegram

/** Login inside Telegram: who opens the app there has said enough. */
export function MiniApp({ words }: { words: string }) {
  const { mutate, error } = useMiniAppLogin(useEnter())
  const sent = useRef('')
  useEffect(() => {
    if (sent.current === words) return
    sent.current = words
    mutate(words)
  }, [mutate, words])

  const refused = error instanceof ApiError && (error.status === 401 || error.status === 403)
  if (refused && !needsHTTPS(error)) {
    return (
      <Notice
        heading="h1"
        icon={<Link2Off size={30} />}
        title={texts.failed.title}
        actions={
          <Link to={paths.login} className={buttonClass({ look: 'primary' })}>
            {authTexts.logInWithCode}
          </Link>
        }
      >
        {texts.failed.text}
      </Notice>
    )
  }
  if (error) return <ErrorNotice heading="h1" error={error} onRetry={() => mutate(words)} />
  return <p role="status">{texts.loading}</p>
}
