import { useQueryClient } from '@tanstack/react-query'
import { UserX } from 'lucide-react'
import { useEffect } from 'react'
import { Button } from '@/components/ui/button'
import { Notice } from '@/components/ui/notice'
import { forgetSession } from '@/lib/session'
import { authTexts } from '@/lib/texts/auth'
import { useLogout } from '../api/logout'
import { meQuery } from '../api/me'
import { useLoggedOut } from './use-logged-out'

/** The page of a removed person. The browser forgets the viewer, and with them all that it has read. */
export function AccessEnded({ reason }: { reason: string }) {
  const client = useQueryClient()
  const logout = useLogout(useLoggedOut(), { removed: true })
  useEffect(() => {
    client.getQueryCache().find(meQuery)?.setState({ data: undefined })
    forgetSession()
  }, [client])
  return (
    <main>
      <Notice
        role="alert"
        heading="h1"
        icon={<UserX size={30} />}
        title={authTexts.accessEnded}
        actions={
          <Button look="primary" data-first-focus onClick={() => logout.mutate()}>
            {authTexts.logOut}
          </Button>
        }
      >
        {reason}
      </Notice>
    </main>
  )
}
