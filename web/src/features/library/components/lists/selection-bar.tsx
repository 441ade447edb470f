import { CheckCheck, X } from 'lucide-react'
import { IconButton } from '@/components/ui/button'
import { ignoreFurtherClicks } from '@/lib/double-click'
import { useStore } from '@/lib/store'
import { commandTexts } from '@/lib/texts/commands'
import { listTexts } from '@/lib/texts/library'
import { available } from '../../core/commands'
import { sizeOf } from '../../core/target'
import { useTools } from '../tools/tools'
import styles from './selection-bar.module.css'

const SHOWN = [
  'queue',
  'favourite',
  'unfavourite',
  'add-to-list',
  'watched',
  'unwatched',
  'age',
  'move',
  'download',
  'delete',
  'leave',
]

/** Says how many items are selected, and offers the commands for them. */
export function SelectionBar() {
  const tools = useTools()
  const list = useStore(tools.list)
  const size = list?.selection ? sizeOf(list.selection) : 0
  return (
    <>
      <p role="status" className="visually-hidden">
        {size > 0 && listTexts.selected(size)}
      </p>
      {list && size > 0 && (
        <div
          role="group"
          aria-label={listTexts.selection}
          className={styles.bar}
          data-region="overlay"
          onClickCapture={ignoreFurtherClicks}
        >
          <IconButton label={commandTexts.selectNone} onClick={list.selectNone}>
            <X size={20} aria-hidden="true" />
          </IconButton>
          <b>{listTexts.selected(size)}</b>
          <IconButton label={commandTexts.selectAll} onClick={list.selectAll}>
            <CheckCheck size={20} aria-hidden="true" />
          </IconButton>
          {available(tools.situation())
            .filter(({ id }) => SHOWN.includes(id))
            .map(({ label, keys, icon: Icon, danger, run }) => (
              <button
                key={label}
                type="button"
                aria-label={label}
                aria-keyshortcuts={keys?.[0]}
                title={label}
                className={styles.command}
                data-danger={danger}
                onClick={run}
              >
                {Icon && <Icon size={20} aria-hidden="true" />}
                <span>{label}</span>
              </button>
            ))}
        </div>
      )}
    </>
  )
}
