import { useMatchRoute, useNavigate, useRouter } from '@tanstack/react-router'
import { Search } from 'lucide-react'
import { useEffect, useRef, useState } from 'react'
import { paths } from '@/config/paths'
import { screenNames } from '@/lib/texts/common'
import { searchTexts } from '@/lib/texts/library'
import { rememberSearch } from '../../core/recent-searches'
import { LONGEST_SEARCH } from '../../core/view'
import { useView } from '../lists/use-view'
import styles from './search-field.module.css'

/** The search starts when no key has been pressed for so many ms. */
const PAUSE = 150

/** The search field of the top bar. Its words are in the address of the search screen. */
export function SearchField() {
  const navigate = useNavigate()
  const router = useRouter()
  const searching = useMatchRoute()({ to: paths.search }) !== false
  const { view } = useView()
  /** What has been typed and is not in the address yet. */
  const [typed, setTyped] = useState<string>()
  const timer = useRef<ReturnType<typeof setTimeout>>(undefined)
  useEffect(() => () => clearTimeout(timer.current), [])
  // A search that has not started yet must not take the viewer away from another screen.
  useEffect(
    () =>
      router.subscribe('onBeforeNavigate', ({ pathChanged, toLocation }) => {
        if (!pathChanged || toLocation.pathname === paths.search) return
        clearTimeout(timer.current)
        setTyped(undefined)
      }),
    [router],
  )
  const words = typed ?? view.q ?? ''

  async function search(text: string) {
    clearTimeout(timer.current)
    const q = text === '' ? undefined : text
    await navigate({
      to: paths.search,
      search: (before) => (searching ? { ...before, q } : { q }),
      replace: searching,
    })
    setTyped((now) => (now === text ? undefined : now))
  }

  return (
    <form
      role="search"
      className={styles.search}
      onSubmit={(event) => {
        event.preventDefault()
        rememberSearch(words)
        void search(words)
      }}
    >
      <Search size={18} aria-hidden="true" />
      <input
        type="search"
        dir="auto"
        autoComplete="off"
        enterKeyHint="search"
        aria-label={searchTexts.field}
        aria-keyshortcuts="/"
        placeholder={screenNames.search}
        maxLength={LONGEST_SEARCH}
        value={words}
        onChange={({ target: { value } }) => {
          setTyped(value)
          clearTimeout(timer.current)
          timer.current = setTimeout(() => void search(value), PAUSE)
        }}
      />
    </form>
  )
}
