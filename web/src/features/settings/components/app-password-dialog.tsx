import { useState } from 'react'
import { Button } from '@/components/ui/button'
import { Choice, optionsOf } from '@/components/ui/choice'
import { copyAndSay } from '@/components/ui/copy'
import { Dialog } from '@/components/ui/dialog'
import { Field } from '@/components/ui/field'
import type { Schemas } from '@/lib/api.gen'
import { errorLine } from '@/lib/error-words'
import { commonTexts } from '@/lib/texts/common'
import { accountTexts as texts } from '@/lib/texts/settings'
import { useAddAppPassword } from '../api/account'
import { ProfileChoice } from './profile-choice'
import styles from './settings-page.module.css'

type Scope = keyof typeof texts.scopes

/** Returns how a password with this scope is used: a sentence, and a line to copy. */
function usage(scope: Schemas['AppPasswordScope']): [hint: string, line: string] {
  if (scope === 'playlists')
    return [texts.playlistHint, `${location.origin}/api/folders/0/playlist.m3u?recursive=1`]
  if (scope === 'watch') return [texts.davHint, `${location.origin}/dav/`]
  if (scope === 'upload')
    return [texts.uploadHint, `teleplay upload FOLDER --server ${location.origin}`]
  return [texts.bearerHint, 'Authorization: Bearer PASSWORD']
}

/** Asks for the name, the scope and the profile of a new app password, and then shows the password once. */
export function AppPasswordDialog({ me, onClose }: { me: Schemas['User']; onClose: () => void }) {
  const [name, setName] = useState('')
  const [scope, setScope] = useState<Scope>('playlists')
  const [profile, setProfile] = useState(me.profile?.id ?? null)
  const add = useAddAppPassword()
  const password = add.data?.password
  const [hint, line] = usage(add.data?.scope ?? scope)
  return (
    <Dialog
      title={texts.newPassword}
      onClose={onClose}
      onSubmit={() => {
        if (password !== undefined) void copyAndSay(password, texts.copied)
        else if (!add.isPending)
          add.mutate({ name, scope, ...(scope === 'watch' && { profile_id: profile }) })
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
      {password === undefined ? (
        <>
          <div className={styles.scope}>
            <p aria-hidden="true">{texts.scope}</p>
            <Choice
              label={texts.scope}
              options={optionsOf(texts.scopes)}
              value={scope}
              onChange={setScope}
            />
            <p aria-live="polite">{texts.scopeHints[scope]}</p>
          </div>
          {scope === 'watch' && <ProfileChoice me={me} value={profile} onChange={setProfile} />}
        </>
      ) : (
        <div role="status" className={styles.secret}>
          <p>{texts.shownOnce}</p>
          <code className={styles.key}>{password}</code>
          <p>{hint}</p>
          <code className={styles.key}>{line}</code>
        </div>
      )}
    </Dialog>
  )
}
