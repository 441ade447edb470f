import { Link, useMatchRoute, useNavigate } from '@tanstack/react-router'
import {
  Clapperboard,
  Ellipsis,
  Heart,
  House,
  Images,
  Library,
  ListVideo,
  Music,
  Settings,
  Trash2,
  Tv,
} from 'lucide-react'
import { type ReactNode, useState } from 'react'
import { Logo } from '@/components/ui/logo'
import { MenuPanel } from '@/components/ui/menu-panel'
import { paths, ROOT } from '@/config/paths'
import { firstFocus } from '@/lib/focus'
import { appTexts, screenNames } from '@/lib/texts/common'
import { useWatchOnly } from '@/lib/viewer'
import styles from './shell.module.css'

const SCREENS = [
  ['home', House],
  ['films', Clapperboard],
  ['series', Tv],
  ['music', Music],
  ['photos', Images],
  ['library', Library],
  ['favourites', Heart],
  ['lists', ListVideo],
  ['trash', Trash2],
  ['settings', Settings],
] as const

/** A phone has tabs for the first screens, and one with a menu of the others. */
const PHONE_TABS = 4

interface ShellFrameProps {
  /** The screens that get no tab. */
  without?: string[]
  tree?: ReactNode
  bar?: ReactNode
  children: ReactNode
}

/** The navigation at the side and the bar at the top. */
export function ShellFrame({ without = [], tree, bar, children }: ShellFrameProps) {
  const matches = useMatchRoute()
  const inLibrary = [paths.folder, paths.recent].some((to) => matches({ to }) !== false)
  const hidden = useWatchOnly() ? [...without, 'trash'] : without
  const screens = SCREENS.filter(([screen]) => !hidden.includes(screen))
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
          {screens.map(([screen, Icon], i) => (
            <Link
              key={screen}
              to={paths[screen]}
              activeOptions={{ exact: screen === 'home', includeSearch: false }}
              draggable={false}
              data-more={i >= PHONE_TABS || undefined}
              data-drop={screen === 'library' ? ROOT : undefined}
              {...(screen === 'library' && inLibrary && { 'aria-current': true })}
            >
              <Icon size={20} aria-hidden="true" />
              <span>{screenNames[screen]}</span>
            </Link>
          ))}
          <MoreTab screens={screens.slice(PHONE_TABS)} />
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

function MoreTab({ screens }: { screens: (typeof SCREENS)[number][] }) {
  const navigate = useNavigate()
  const [anchor, setAnchor] = useState<HTMLElement>()
  return (
    <>
      <button
        type="button"
        className={styles.more}
        aria-haspopup="menu"
        aria-expanded={anchor !== undefined}
        onClick={({ currentTarget }) => setAnchor(anchor ? undefined : currentTarget)}
      >
        <Ellipsis size={20} aria-hidden="true" />
        <span>{appTexts.more}</span>
      </button>
      {anchor && (
        <MenuPanel
          label={appTexts.more}
          anchor={anchor}
          items={screens.map(([screen, Icon]) => ({
            label: screenNames[screen],
            icon: <Icon size={18} />,
            onSelect: () => void navigate({ to: paths[screen] }),
          }))}
          onClose={() => setAnchor(undefined)}
        />
      )}
    </>
  )
}
