import type { MenuItem } from '@/components/ui/menu-panel'
import type { Available } from '../../core/commands'

/** A line stands above these commands. */
const SEPARATED = ['rename', 'copy-link', 'delete', 'leave']

export function menuItemsOf(commands: Available[]): MenuItem[] {
  return commands.map(({ id, label, icon: Icon, danger, keys, run }, i) => ({
    label,
    icon: Icon && <Icon size={18} />,
    danger,
    separated: i > 0 && SEPARATED.includes(id),
    shortcut: keys?.[0],
    onSelect: run,
  }))
}
