import { Link, Navigate } from '@tanstack/react-router'
import type { ReactNode } from 'react'
import { buttonClass } from '@/components/ui/button'
import { Buttons, Page, PageHeader } from '@/components/ui/page'
import { paths } from '@/config/paths'
import { screenNames } from '@/lib/texts/common'
import { settingsTexts as texts } from '@/lib/texts/settings'
import { useWatchOnly } from '@/lib/viewer'

export type SettingsTab = keyof typeof texts.tabs

const OWN: SettingsTab[] = ['settings', 'profiles', 'account', 'channels', 'links', 'keeps']
const FOR_ADMINS: SettingsTab[] = ['people', 'server']

interface SettingsFrameProps {
  tab: SettingsTab
  admin: boolean
  children: ReactNode
}

/** A screen of the settings, with the links to the others. A login that can only watch has just the first. */
export function SettingsFrame({ tab, admin, children }: SettingsFrameProps) {
  const tabs = admin ? [...OWN, ...FOR_ADMINS] : OWN
  const watchOnly = useWatchOnly()
  if (watchOnly && tab !== 'settings') return <Navigate to={paths.settings} replace />
  return (
    <Page name={tab === 'settings' ? screenNames.settings : texts.tabs[tab]}>
      <PageHeader title={screenNames.settings}>
        {!watchOnly && (
          <nav aria-label={screenNames.settings}>
            <Buttons>
              {tabs.map((one) => (
                <Link
                  key={one}
                  to={paths[one]}
                  activeOptions={{ exact: true }}
                  className={buttonClass({ look: one === tab ? 'chosen' : 'quiet' })}
                  data-first-focus={one === tab || undefined}
                >
                  {texts.tabs[one]}
                </Link>
              ))}
            </Buttons>
          </nav>
        )}
      </PageHeader>
      {tabs.includes(tab) ? children : <p role="alert">{texts.onlyAdmins}</p>}
    </Page>
  )
}
