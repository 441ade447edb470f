import { useQuery } from '@tanstack/react-query'
import { Navigate } from '@tanstack/react-router'
import { lazy, type ReactNode, Suspense } from 'react'
import { LastCopies } from '@/components/ui/last-copies'
import { InEnglish } from '@/components/ui/in-english'
import { paths } from '@/config/paths'
import { useCurrentProfiles } from '@/features/auth/api/current-profiles'
import { meQuery } from '@/features/auth/api/me'
import { useLoggedOut } from '@/features/auth/components/use-logged-out'
import { KeepList } from '@/features/library/components/keeps/keep-list'
import { LinkList } from '@/features/library/components/links/link-list'
import { TidyPage } from '@/features/library/components/pages/tidy-page'
import { useTools } from '@/features/library/components/tools/tools'
import { Account as AccountSettings } from '@/features/settings/components/account'
import { Channels as ChannelSettings } from '@/features/settings/components/channels'
import { LostFiles } from '@/features/settings/components/lost-files'
import { People as PeopleSettings } from '@/features/settings/components/people'
import { Server as ServerSettings } from '@/features/settings/components/server'
import { SettingsFrame, type SettingsTab } from '@/features/settings/components/settings-frame'
import { SettingsPage } from '@/features/settings/components/settings-page'
import { useWatchOnly } from '@/lib/viewer'
import { away } from './load'

function Tab({ tab, children }: { tab: SettingsTab; children: ReactNode }) {
  return (
    <SettingsFrame tab={tab} admin={useQuery(meQuery).data?.admin === true}>
      {children}
    </SettingsFrame>
  )
}

export function Settings() {
  const tools = useTools()
  const me = useQuery(meQuery).data
  return (
    <Tab tab="settings">
      {me && <SettingsPage me={me} onHelp={() => tools.ask({ ask: 'help' })} />}
    </Tab>
  )
}

const ProfileSettings = lazy(async () => ({
  default: (await import('@/features/settings/components/profiles').catch(away)).Profiles,
}))

export function Profiles() {
  useCurrentProfiles()
  return (
    <Tab tab="profiles">
      <Suspense>
        <ProfileSettings hasPin={useQuery(meQuery).data?.has_pin === true} />
      </Suspense>
    </Tab>
  )
}

export function Account() {
  const me = useQuery(meQuery).data
  const onLoggedOut = useLoggedOut()
  return <Tab tab="account">{me && <AccountSettings {...{ me, onLoggedOut }} />}</Tab>
}

export const Channels = () => (
  <Tab tab="channels">
    <ChannelSettings />
  </Tab>
)
export const Links = () => (
  <Tab tab="links">
    <LinkList />
  </Tab>
)
export const Keeps = () => (
  <Tab tab="keeps">
    <LastCopies />
    <KeepList admin={useQuery(meQuery).data?.admin === true} />
    <LostFiles />
  </Tab>
)
export const Tidy = () => (useWatchOnly() ? <Navigate to={paths.home} replace /> : <TidyPage />)
export const People = () => (
  <Tab tab="people">
    <InEnglish>
      <PeopleSettings me={useQuery(meQuery).data?.id ?? 0} />
    </InEnglish>
  </Tab>
)
export const Server = () => (
  <Tab tab="server">
    <InEnglish>
      <ServerSettings />
    </InEnglish>
  </Tab>
)
