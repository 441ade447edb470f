import { type ReactNode, useEffect, useRef } from 'react'
import { Button } from '@/components/ui/button'
import { Dialog } from '@/components/ui/dialog'
import { Field } from '@/components/ui/field'
import { commonTexts } from '@/lib/texts/common'
import styles from './dialogs.module.css'

export interface Pick {
  key: string
  text: string
  icon?: ReactNode
  /** Stands at the end of the row. */
  note?: ReactNode
  depth?: number
  /** Missing if this row cannot be chosen. */
  onPick?: () => void
}

interface PickDialogProps {
  title: string
  /** The label of the search field, and what is typed in it. */
  label: string
  typed: string
  onType: (text: string) => void
  picks: Pick[]
  /** The rows for the typed text are still being read. Enter waits for them. */
  searching?: boolean
  /** Stands below the rows. */
  footnote?: string
  error?: string
  /** More buttons, before Cancel. */
  actions?: ReactNode
  onClose: () => void
}

/** A search field above rows to choose from. After typing, Enter chooses the first row. */
export function PickDialog(props: PickDialogProps) {
  const { title, label, typed, onType, picks, searching, footnote, error, actions, onClose } = props
  const first = typed.trim() === '' ? undefined : picks.find((pick) => pick.onPick)
  const enteredRef = useRef<string>(undefined)
  useEffect(() => {
    if (searching) return
    const entered = enteredRef.current === typed
    enteredRef.current = undefined
    // A row may close the dialog with flushSync, which an effect must not call.
    if (entered && first?.onPick) queueMicrotask(first.onPick)
  })
  return (
    <Dialog
      title={title}
      onClose={onClose}
      onSubmit={() => {
        if (searching) enteredRef.current = typed
        else first?.onPick?.()
      }}
      actions={
        <>
          {actions}
          <Button onClick={onClose}>{commonTexts.cancel}</Button>
        </>
      }
    >
      <Field
        label={label}
        value={typed}
        maxLength={255}
        error={error}
        onChange={({ target }) => onType(target.value)}
      />
      <ul className={styles.picks}>
        {picks.map((pick) => (
          <li key={pick.key}>
            <button
              type="button"
              className={styles.pick}
              style={{ paddingInlineStart: `${0.75 + Math.min(pick.depth ?? 0, 6) * 1.25}rem` }}
              disabled={!pick.onPick}
              data-first={pick === first || undefined}
              onClick={pick.onPick}
            >
              {pick.icon}
              <bdi>{pick.text}</bdi> {pick.note && <span className={styles.note}>{pick.note}</span>}
            </button>
          </li>
        ))}
        {footnote !== undefined && <li className={styles.footnote}>{footnote}</li>}
      </ul>
    </Dialog>
  )
}
