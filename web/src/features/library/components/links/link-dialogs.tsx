import { useQuery } from '@tanstack/react-query'
import { type ReactNode, useState } from 'react'
import { Button } from '@/components/ui/button'
import { Choice, optionsOf } from '@/components/ui/choice'
import { copyAndSay } from '@/components/ui/copy'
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
      link={link}
      save={(body) => call('PATCH /api/links/{id}', { path: { id: link.id }, body })}
      onClose={onClose}
    />
  )
}

interface LinkFormProps {
  title: string
  hint: string
  /** The link that is changed. Missing: one is created. */
  link?: Schemas['Link']
  /** Gets only the terms that the person has chosen. */
  save: (terms: Schemas['ChangeLink']) => Promise<Schemas['Link']>
  onClose: () => void
  children?: ReactNode
}

function LinkForm({ title, hint, link, save, onClose, children }: LinkFormProps) {
  const [days, setDays] = useState(link ? undefined : 7)
  const [password, setPassword] = useState('')
  const [removesPassword, setRemovesPassword] = useState(false)
  const [withLocation, setWithLocation] = useState<boolean>()
  const [saved, setSaved] = useState<{ terms: string; id: number }>()
  const change = useLinkChange()
  const terms = {
    expires_in: days && days * DAY,
    password: removesPassword ? '' : password.trim() || undefined,
    with_location: withLocation,
  }
  const location = (withLocation ?? link?.with_location) ? 'with' : 'without'
  // While the link with these terms exists, the button copies it and makes no second one.
  const created = useQuery(linksQuery).data?.find(
    ({ id }) => !link && id === saved?.id && saved.terms === JSON.stringify(terms),
  )?.url

  function submit() {
    if (created) void copyAndSay(created, texts.copied)
    else if (!change.isPending)
      change.mutate(
        async () => setSaved({ terms: JSON.stringify(terms), id: (await save(terms)).id }),
        { onSuccess: link && onClose },
      )
  }

  const lives = LIVES.map((value) => ({ value, text: texts.days(value) }))
  return (
    <Dialog
      wide
      title={title}
      onClose={onClose}
      onSubmit={submit}
      actions={
        <>
          <Button onClick={onClose}>{commonTexts.close}</Button>
          <Button look="primary" type="submit">
            {link ? dialogTexts.save : created ? texts.copyNew : texts.create}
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
            options={link ? [{ value: undefined, text: texts.sameLife }, ...lives] : lives}
            value={days}
            onChange={setDays}
          />
        </div>
        <div>
          <p className={styles.label}>{texts.location}</p>
          <Choice
            label={texts.location}
            options={optionsOf(texts.locations)}
            value={location}
            onChange={(chosen) => setWithLocation(chosen === 'with')}
          />
        </div>
        <p className={styles.text} aria-live="polite">
          {texts.locationHints[location]}
        </p>
        <Field
          label={link ? texts.newPassword : texts.password}
          value={removesPassword ? '' : password}
          disabled={removesPassword}
          maxLength={64}
          error={change.error ? errorLine(change.error) : undefined}
          onChange={(event) => setPassword(event.target.value)}
        />
        {link?.has_password && (
          <div>
            <Button
              look={removesPassword ? 'chosen' : 'quiet'}
              aria-pressed={removesPassword}
              onClick={() => setRemovesPassword(!removesPassword)}
            >
              {texts.removePassword}
            </Button>
          </div>
        )}
        {children}
      </div>
    </Dialog>
  )
}
