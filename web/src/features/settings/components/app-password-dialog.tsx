import { useMutation, useQueryClient } from '@tanstack/react-query'
import { useState } from 'react'
import { Button } from '@/components/ui/button'
import { copyAndSay } from '@/components/ui/copy'
import { Dialog } from '@/components/ui/dialog'
import { Field } from '@/components/ui/field'
import { errorLine } from '@/lib/error-words'
import { call } from '@/lib/http'
import { commonTexts } from '@/lib/texts/common'
import { accountTexts as texts } from '@/lib/texts/settings'
import { appPasswordsQuery } from '../api/account'
import styles from './settings-page.module.css'

/** Asks for the name of a new app password, and then shows the password once. */
export function AppPasswordDialog({ onClose }: { onClose: () => void }) {
  const client = useQueryClient()
  const [name, setName] = useState('')
  const add = useMutation({
    mutationFn: () => call('POST /api/auth/app-passwords', { body: { name } }),
    onSuccess: () => client.invalidateQueries(appPasswordsQuery),
    gcTime: 0,
  })
  const password = add.data?.password
  return (
    <Dialog
      title={texts.newPassword}
      onClose={onClose}
      onSubmit={() => {
        if (password !== undefined) void copyAndSay(password, texts.copied)
        else if (!add.isPending) add.mutate()
      }}
      actions={
        <>
          <Button onClick={onClose}>{commonTexts.close}</Button>
          <Button look="primary" type="submit" disabled={name.trim() === ''}>
            {password === undefined ? texts.create : texts.copy}
          </Button>
        </>
      }
    >
      <Field
        label={texts.passwordName}
        value={name}
        maxLength={64}
        readOnly={password !== undefined}
        error={add.error ? errorLine(add.error) : undefined}
        onChange={(event) => setName(event.target.value)}
      />
      {password !== undefined && (
        <div role="status" className={styles.secret}>
          <p>{texts.shownOnce}</p>
          <code className={styles.key}>{password}</code>
          <p>{texts.playlistHint}</p>
          <code
            className={styles.key}
          >{`${location.origin}/api/folders/0/playlist.m3u?recursive=1`}</code>
        </div>
      )}
    </Dialog>
  )
}
