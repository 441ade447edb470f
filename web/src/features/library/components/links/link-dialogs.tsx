import { useQuery } from '@tanstack/react-query'
import { type ReactNode, useState } from 'react'
import { Button } from '@/components/ui/button'
import { Choice } from '@/components/ui/choice'
import { Dialog } from '@/components/ui/dialog'
import { Field } from '@/components/ui/field'
import { Rows } from '@/components/ui/rows'
import type { Schemas } from '@/lib/api.gen'
import { errorLine } from '@/lib/error-words'
import { call } from '@/lib/http'
import { commonTexts } from '@/lib/texts/common'
import { dialogTexts } from '@/lib/texts/library'
import { linkTexts as texts } from '@/lib/texts/links'
import { linksQuery, useLinkChange } from '../../api/links'
import { type Item, nameOf } from '../../core/item'
import { idsOf } from '../../core/target'
import styles from '../dialogs/dialogs.module.css'
import { LinkRow } from './link-row'

const DAY = 86_400
const LIVES = [1, 7, 30, 365]

/** Makes public links to a file or a folder, and lists those that it has. */
export function AddLinkDialog({ item, onClose }: { item: Item; onClose: () => void }) {
  const { files, folders } = idsOf({ items: [item], unloaded: [] })
  const [file_id, folder_id] = [files[0], folders[0]]
  const links = (useQuery(linksQuery).data ?? []).filter(
    (link) => link.file_id === file_id || link.folder_id === folder_id,
  )
  return (
    <LinkForm
      title={texts.title(nameOf(item))}
      hint={folder_id === undefined ? texts.fileHint : texts.folderHint}
      passwordLabel={texts.password}
      submit={texts.create}
      save={(terms) =>
        call('POST /api/links', {
          body:
            file_id === undefined ? { ...terms, folder_id: folder_id ?? 0 } : { ...terms, file_id },
        })
      }
      onClose={onClose}
    >
      <div aria-live="polite">
        <Rows>
          {links.map((link) => (
            <LinkRow key={link.id} link={link} title={link.url ?? texts.hidden} />
          ))}
        </Rows>
      </div>
    </LinkForm>
  )
}

export function ChangeLinkDialog({
  link,
  onClose,
}: {
  link: Schemas['Link']
  onClose: () => void
}) {
  return (
    <LinkForm
      title={texts.change(link.name ?? '')}
      hint={texts.changeHint}
      passwordLabel={texts.newPassword}
      submit={dialogTexts.save}
      save={(body) => call('PATCH /api/links/{id}', { path: { id: link.id }, body })}
      onSaved={onClose}
      onClose={onClose}
    />
  )
}

interface LinkFormProps {
  title: string
  hint: string
  passwordLabel: string
  submit: string
  save: (terms: { expires_in: number; password?: string }) => Promise<unknown>
  onSaved?: () => void
  onClose: () => void
  children?: ReactNode
}

function LinkForm({
  title,
  hint,
  passwordLabel,
  submit,
  save,
  onSaved,
  onClose,
  children,
}: LinkFormProps) {
  const [days, setDays] = useState(7)
  const [password, setPassword] = useState('')
  const change = useLinkChange()
  const terms = { expires_in: days * DAY, password: password.trim() || undefined }
  return (
    <Dialog
      wide
      title={title}
      onClose={onClose}
      onSubmit={() => {
        if (!change.isPending) change.mutate(() => save(terms), { onSuccess: onSaved })
      }}
      actions={
        <>
          <Button onClick={onClose}>{commonTexts.close}</Button>
          <Button look="primary" type="submit">
            {submit}
          </Button>
        </>
      }
    >
      <div className={styles.form}>
        <p className={styles.text}>{hint}</p>
        <div>
          <p className={styles.label}>{texts.life}</p>
          <Choice
            label={texts.life}
            options={LIVES.map((value) => ({ value, text: texts.days(value) }))}
            value={days}
            onChange={setDays}
          />
        </div>
        <Field
          label={passwordLabel}
          value={password}
          maxLength={64}
          error={change.error ? errorLine(change.error) : undefined}
          onChange={(event) => setPassword(event.target.value)}
        />
        {children}
      </div>
    </Dialog>
  )
}
