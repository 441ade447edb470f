import { useQuery, useQueryClient } from '@tanstack/react-query'
import { useRouter } from '@tanstack/react-router'
import { type ReactNode, useEffect, useMemo } from 'react'
import { MenuPanel } from '@/components/ui/menu-panel'
import { useStore } from '@/lib/store'
import { cardTexts, listTexts } from '@/lib/texts/library'
import { useWatchOnly } from '@/lib/viewer'
import { useKeepProgress } from '../../api/keeps'
import { trashDaysQuery } from '../../api/trash'
import { describe } from '../../core/target'
import { OpenDialog } from '../dialogs/open-dialog'
import { listenForDrops } from './drag-and-drop'
import styles from './library-tools.module.css'
import { menuItemsOf } from './menu-items'
import { listenForShortcuts } from './shortcuts'
import { type MusicPlayer, Tools, ToolsContext, useTools } from './tools'

interface LibraryToolsProps {
  me: number
  music: MusicPlayer
  children: ReactNode
}

/** Gives the screens inside their commands, with shortcuts, menus, dialogs and dragging. */
export function LibraryTools({ me, music, children }: LibraryToolsProps) {
  const client = useQueryClient()
  const { history } = useRouter()
  const watchOnly = useWatchOnly()
  const tools = useMemo(
    () => new Tools(client, me, watchOnly, (address) => history.push(address), music),
    [client, me, watchOnly, history, music],
  )
  // Commands read this from the cache.
  useQuery({ ...trashDaysQuery, enabled: !watchOnly, notifyOnChangeProps: [] })

  useEffect(() => {
    const left = new AbortController()
    listenForShortcuts(tools, left.signal)
    listenForDrops(tools, left.signal)
    const unsubscribe = history.subscribe(() => {
      for (const open of [tools.question, tools.menu, tools.dragged]) open.set(undefined)
    })
    return () => {
      left.abort()
      unsubscribe()
    }
  }, [tools, history])

  return (
    <ToolsContext value={tools}>
      {children}
      <OpenMenu />
      <OpenDialog />
      <DragHint />
      {!watchOnly && <KeepProgress />}
    </ToolsContext>
  )
}

function OpenMenu() {
  const { menu } = useTools()
  const open = useStore(menu)
  if (open?.situation.target === undefined) return null
  return (
    <MenuPanel
      label={cardTexts.actions(describe(open.situation.target))}
      items={menuItemsOf(open.situation, open.added)}
      anchor={open.anchor}
      onClose={() => menu.set(undefined)}
    />
  )
}

/** A component of its own, so that new figures draw nothing else again. */
function KeepProgress() {
  useKeepProgress()
  return null
}

function DragHint() {
  const dragged = useStore(useTools().dragged)
  return (
    <div aria-live="assertive">
      {dragged?.byKeys && (
        <p className={styles.hint}>{listTexts.dragging(describe(dragged.target))}</p>
      )}
    </div>
  )
}
