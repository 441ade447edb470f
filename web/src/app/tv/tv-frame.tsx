import { Link, useMatchRoute } from '@tanstack/react-router'
import { Search, Settings } from 'lucide-react'
import { type ReactNode, useLayoutEffect, useRef } from 'react'
import { paths } from '@/config/paths'
import { AccountMenu } from '@/features/auth/components/account-menu'
import { SearchField } from '@/features/library/components/tools/search-field'
import { Spotlight } from '@/features/library/components/tv/spotlight'
import type { Schemas } from '@/lib/api.gen'
import { appTexts, screenNames } from '@/lib/texts/common'
import styles from './tv-frame.module.css'
import { useFocusInSight } from './use-focus-in-sight'

const TABS = [
  'home',
  'films',
  'series',
  'music',
  'photos',
  'favourites',
  'lists',
  'library',
] as const

const ICONS = [
  ['search', Search],
  ['settings', Settings],
] as const

interface TvFrameProps {
  me: Schemas['User']
  /** The screens that get no tab. */
  without: string[]
  children: ReactNode
}

/** The frame of the TV layout: a backdrop over the whole screen, and tabs that fade when the screen scrolls. */
export function TvFrame({ me, without, children }: TvFrameProps) {
  const frame = useRef<HTMLDivElement>(null)
  const matches = useMatchRoute()
  const isAt = (screen: keyof typeof paths) => matches({ to: paths[screen] }) !== false
  useFocusInSight(frame)
  return (
    <div ref={frame} className={styles.frame} data-rows={isAt('home') || undefined}>
      <header className={styles.bar} data-region="bar">
        <nav aria-label={appTexts.navigation} className={styles.tabs}>
          {TABS.filter((screen) => !without.includes(screen)).map((screen) => (
            <Link
              key={screen}
              to={paths[screen]}
              activeOptions={{ exact: screen === 'home', includeSearch: false }}
              {...(screen === 'library' &&
                (isAt('folder') || isAt('recent')) && { 'aria-current': true })}
            >
              {screenNames[screen]}
            </Link>
          ))}
          <span className={styles.space} />
          {ICONS.map(([screen, Icon]) => (
            <Link key={screen} to={paths[screen]} aria-label={screenNames[screen]}>
              <Icon size={22} aria-hidden="true" />
            </Link>
          ))}
        </nav>
        <AccountMenu user={me} />
      </header>
      <Spotlight withText={isAt('home')} />
      {isAt('search') && <SearchBox />}
      {children}
    </div>
  )
}

/** An empty field takes the focus, which opens the television's keyboard. */
function SearchBox() {
  const box = useRef<HTMLDivElement>(null)
  useLayoutEffect(() => {
    const field = box.current?.querySelector('input')
    if (field?.value === '') field.focus()
  }, [])
  return (
    <div ref={box} className={styles.search}>
      <SearchField />
    </div>
  )
}
