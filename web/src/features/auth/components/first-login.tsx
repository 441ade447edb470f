import { useQuery } from '@tanstack/react-query'
import { CircleCheck } from 'lucide-react'
import { useEffect } from 'react'
import { ButtonLink } from '@/components/ui/button'
import { Notice } from '@/components/ui/notice'
import { paths } from '@/config/paths'
import { isTransient } from '@/lib/api-error'
import { firstLoginTexts as texts } from '@/lib/texts/admin/setup'
import { authTexts } from '@/lib/texts/auth'
import { linkQuery, useLinkLogin } from '../api/web-link'
import { useEnter } from './use-enter'

/** The node has a minute to start. */
const TRIES = 60
const PAUSE = 1_000

/** Waits for a node that has just been set up, and logs its administrator in. */
export function FirstLogin({ loginKey }: { loginKey: string }) {
  const link = useQuery({
    ...linkQuery(loginKey),
    retry: (failures, error) => failures < TRIES && isTransient(error),
    retryDelay: PAUSE,
  })
  const { mutate, isError } = useLinkLogin(useEnter())
  useEffect(() => {
    if (link.isSuccess) mutate(loginKey)
  }, [link.isSuccess, loginKey, mutate])

  const failed = link.isError || isError
  return (
    <Notice
      heading="h1"
      role="status"
      icon={<CircleCheck size={30} />}
      title={texts.title}
      actions={
        failed && (
          <ButtonLink look="primary" href={paths.login}>
            {authTexts.logInWithCode}
          </ButtonLink>
        )
      }
    >
      {failed ? texts.failed : texts.starting}
    </Notice>
  )
}
