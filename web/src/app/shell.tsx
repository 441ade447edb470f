import { Link, useMatchRoute } from '@tanstack/react-router'
import { Clock, Heart, House, Images, Library, Music, Settings, Trash2 } from 'lucide-react'
import type { ReactNode } from 'react'
import { Logo } from '@/components/ui/logo'
import { paths, ROOT } from '@/config/paths'
import { firstFocus } from '@/lib/focus'
import { appTexts, screenNames } from '@/lib/texts/common'
import styles from './shell.module.css'

const screens = [
  ['home', House],
  ['library', Library],
  ['music', Music],
  ['photos', Images],
  ['recent', Clock],
  ['favourites', Heart],
  ['trash', Trash2],
  ['settings', Settings],
] as const

interface ShellFrameProps {
  tree?: ReactNode
  bar?: ReactNode
  children: ReactNode
}

/** The navigation at the side and the bar at the top. */
export function ShellFrame({ tree, bar, children }: ShellFrameProps) {
  const inFolder = useMatchRoute()({ to: paths.folder }) !== false
  return (
    <div className={styles.shell}>
      <aside className={styles.rail} data-region="rail">
        <button
          type="button"
          className={styles.skip}
          data-no-arrows
          onClick={() => firstFocus()?.focus()}
        >
          {appTexts.skip}
        </button>
        <div className={styles.logo}>
          <Logo />
        </div>
        <nav aria-label={appTexts.navigation} className={styles.screens}>
          {screens.map(([screen, Icon]) => (
            <Link
              key={screen}
              to={paths[screen]}
              activeOptions={{ exact: screen === 'home', includeSearch: false }}
              draggable={false}
              data-drop={screen === 'library' ? ROOT : undefined}
              {...(screen === 'library' && inFolder && { 'aria-current': true })}
            >
              <Icon size={20} aria-hidden="true" />
              <span>{screenNames[screen]}</span>
            </Link>
          ))}
        </nav>
        {tree}
      </aside>
      <div className={styles.content}>
        <header className={styles.bar} data-region="bar">
          {bar}
        </header>
        {children}
      </div>
    </div>
  )
}
