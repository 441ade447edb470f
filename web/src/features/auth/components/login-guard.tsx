import { useQuery } from '@tanstack/react-query'
import { useNavigate } from '@tanstack/react-router'
import { type ReactNode, useEffect, useState } from 'react'
import { ErrorNotice } from '@/components/ui/notice'
import { paths } from '@/config/paths'
import { isSignedOut } from '@/lib/api-error'
import { preferences } from '@/lib/preferences'
import { chooserTexts as texts } from '@/lib/texts/profiles'
import { needsPinToLeave, isProfile } from '@/lib/viewer'
import { meQuery } from '../api/me'
import { Entrance } from './entrance'
import { PinCheck } from './pin-pad'

/** Asks for the PIN before a login would replace one that has a child's profile. */
export function LoginGuard({ children }: { children: ReactNode }) {
  const [open, setOpen] = useState(() => !isProfile(preferences.get().viewer))
  return open ? children : <Closed onOpen={() => setOpen(true)} />
}

function Closed({ onOpen }: { onOpen: () => void }) {
  const me = useQuery(meQuery)
  const navigate = useNavigate()
  const free = isSignedOut(me.error) || (me.data !== undefined && !needsPinToLeave(me.data))
  useEffect(() => {
    if (free) onOpen()
  }, [free, onOpen])
  if (free) return null
  if (me.data)
    return (
      <PinCheck
        me={me.data}
        purpose={texts.toLogIn}
        onRight={onOpen}
        onCancel={() => void navigate({ to: paths.home, replace: true })}
      />
    )
  return (
    me.isError && (
      <Entrance>
        <ErrorNotice heading="h1" error={me.error} onRetry={() => void me.refetch()} />
      </Entrance>
    )
  )
}
