import { Link, Navigate, useNavigate } from '@tanstack/react-router'
import type { ReactNode } from 'react'
import { buttonClass } from '@/components/ui/button'
import { Menu } from '@/components/ui/menu'
import { Buttons, Page, PageHeader } from '@/components/ui/page'
import { paths } from '@/config/paths'
import { appTexts, screenNames } from '@/lib/texts/common'
import { settingsTexts as texts } from '@/lib/texts/settings'
import { useWatchOnly } from '@/lib/viewer'

export type SettingsTab = keyof typeof texts.tabs

const FOR_WATCHING: SettingsTab[] = ['settings', 'profiles', 'account']
/** Most members never need these, and find them under More. */
const FOR_COLLECTING: SettingsTab[] = ['channels', 'links', 'keeps']
const OWN = [...FOR_WATCHING, ...FOR_COLLECTING]
const FOR_ADMINS: SettingsTab[] = ['people', 'server']

interface SettingsFrameProps {
  tab: SettingsTab
  admin: boolean
  children: ReactNode
}

/** A screen of the settings, with the links to the others. A login that can only watch has just the first. */
export function SettingsFrame({ tab, admin, children }: SettingsFrameProps) {
  const tabs = admin ? [...OWN, ...FOR_ADMINS] : OWN
  const more = admin ? [] : FOR_COLLECTING.filter((one) => one !== tab)
  const navigate = useNavigate()
  const watchOnly = useWatchOnly()
  if (watchOnly && tab !== 'settings') return <Navigate to={paths.settings} replace />
  return (
    <Page name={tab === 'settings' ? screenNames.settings : texts.tabs[tab]}>
      <PageHeader title={screenNames.settings}>
        {!watchOnly && (
          <nav aria-label={screenNames.settings}>
            <Buttons>
              {tabs
                .filter((one) => !more.includes(one))
                .map((one) => (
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
              {more.length > 0 && (
                <Menu
                  look="quiet"
                  label={appTexts.more}
                  items={more.map((one) => ({
                    label: texts.tabs[one],
                    onSelect: () => void navigate({ to: paths[one] }),
                  }))}
                >
                  {appTexts.more}
                </Menu>
              )}
            </Buttons>
          </nav>
        )}
      </PageHeader>
      {tabs.includes(tab) ? children : <p role="alert">{texts.onlyAdmins}</p>}
    </Page>
  )
}
