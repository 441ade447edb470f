import { Ellipsis } from 'lucide-react'
import { IconButton } from '@/components/ui/button'
import { cardTexts } from '@/lib/texts/library'
import type { Entry } from '../../core/item'
import type { ScreenItems } from './menu-items'
import { useTools } from './tools'

interface ActionsButtonProps {
  entry: Entry
  /** The id of the work, if this is its page. */
  shown?: number
  added?: ScreenItems
  className?: string
}

/** Opens the menu of an item that is not shown as a card. */
export function ActionsButton({ entry, shown, added, className }: ActionsButtonProps) {
  const tools = useTools()
  function toggle(anchor: HTMLElement) {
    // Without a card, there is nothing to select.
    const situation = { ...tools.situationAt(entry), entry: undefined, shown }
    tools.menu.set(tools.menu.get()?.anchor === anchor ? undefined : { situation, anchor, added })
  }
  return (
    <IconButton
      label={cardTexts.actions(entry.title)}
      className={className}
      aria-haspopup="menu"
      data-remember={`menu ${entry.key}`}
      onClick={({ currentTarget }) => toggle(currentTarget)}
    >
      <Ellipsis size={20} aria-hidden="true" />
    </IconButton>
  )
}
