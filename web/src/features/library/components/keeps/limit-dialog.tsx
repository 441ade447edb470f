import { useMutation, useQueryClient } from '@tanstack/react-query'
import { useState } from 'react'
import { Button } from '@/components/ui/button'
import { Dialog } from '@/components/ui/dialog'
import { Field } from '@/components/ui/field'
import type { Schemas } from '@/lib/api.gen'
import { errorLine } from '@/lib/error-words'
import { formatSize } from '@/lib/format'
import { parseSize } from '@/lib/parse-size'
import { limitTexts as texts } from '@/lib/texts/admin/keeps'
import { setKeepLimit } from '../../api/keeps'
import styles from './keeps.module.css'

/** Lets an administrator say how much may be kept. */
export function LimitDialog({ list, onClose }: { list: Schemas['KeepList']; onClose: () => void }) {
  const { limit, default_limit, max_limit, used } = list
  const client = useQueryClient()
  const [shown] = useState(formatSize(limit))
  const [typed, setTyped] = useState(shown)
  const [refused, setRefused] = useState<string>()
  const save = useMutation({
    mutationFn: (bytes: number) => setKeepLimit(client, bytes),
    onSuccess: onClose,
    onError: (error) => setRefused(errorLine(error)),
  })
  const size = parseSize(typed)

  function submit() {
    if (typed === shown) onClose()
    else if (size === undefined) setRefused(texts.noSize)
    // The dialog shows the largest limit rounded, and people type what they see.
    else save.mutate(formatSize(size) === formatSize(max_limit) ? Math.min(size, max_limit) : size)
  }

  return (
    <Dialog
      title={texts.limitTitle}
      onClose={onClose}
      onSubmit={submit}
      actions={
        <>
          <Button onClick={onClose}>{texts.cancel}</Button>
          {limit !== default_limit && (
            <Button onClick={() => save.mutate(0)}>{texts.useDefault}</Button>
          )}
          <Button look="primary" type="submit">
            {texts.save}
          </Button>
        </>
      }
    >
      <Field
        label={texts.limitField}
        value={typed}
        maxLength={40}
        error={refused}
        onChange={({ target }) => {
          setTyped(target.value)
          setRefused(undefined)
        }}
        onFocus={({ target }) => target.select()}
      />
      <p className={styles.hint}>
        {texts.limitHint(formatSize(default_limit), formatSize(max_limit))}
      </p>
      {list.site !== undefined && <p className={styles.hint}>{texts.inEachHouse}</p>}
      <p role="status" className={styles.problem}>
        {size !== undefined && size < used && typed !== shown && texts.belowUsed(formatSize(used))}
      </p>
    </Dialog>
  )
}
