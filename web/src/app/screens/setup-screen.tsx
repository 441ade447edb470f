import { useLocation } from '@tanstack/react-router'
import { useEffect, useState } from 'react'
import { paths } from '@/config/paths'
import { Entrance } from '@/features/auth/components/entrance'
import { FirstLogin } from '@/features/auth/components/first-login'
import { linkKey } from '@/features/auth/core/link-key'
import { SetupPage } from '@/features/setup/components/setup-page'

/** The set-up, then the first login. The key of the link leaves the address at once. */
export function SetupScreen() {
  const inAddress = linkKey(useLocation({ select: (at) => at.hash }))
  const [key, setKey] = useState(inAddress)
  if (inAddress !== undefined && inAddress !== key) setKey(inAddress)
  useEffect(() => {
    if (inAddress !== undefined) window.history.replaceState(window.history.state, '', paths.setup)
  }, [inAddress])

  return (
    <Entrance>
      <SetupPage linkKey={key} afterSave={(loginKey) => <FirstLogin loginKey={loginKey} />} />
    </Entrance>
  )
}
