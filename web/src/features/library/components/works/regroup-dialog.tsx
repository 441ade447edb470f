import { useQuery, useQueryClient } from '@tanstack/react-query'
import { useState } from 'react'
import { Button } from '@/components/ui/button'
import { Choice, optionsOf } from '@/components/ui/choice'
import { Dialog } from '@/components/ui/dialog'
import { Field } from '@/components/ui/field'
import { Buttons } from '@/components/ui/page'
import { toast } from '@/components/ui/toast'
import { errorLine } from '@/lib/error-words'
import { onlyDigits } from '@/lib/language/digits'
import { refreshLibrary } from '@/lib/library-key'
import type { MediaFile } from '@/lib/media-file'
import { commonTexts } from '@/lib/texts/common'
import { dialogTexts } from '@/lib/texts/library'
import { correctionTexts as texts } from '@/lib/texts/works'
import { useDebounced } from '@/lib/use-debounced'
import { useSave } from '../../api/use-save'
import { foundWorksQuery, readFile, regroup } from '../../api/works'
import {
  type Grouping,
  groupingOf,
  lacksTitle,
  regroupingOf,
  withNewest,
} from '../../core/grouping'
import styles from '../dialogs/dialogs.module.css'

/** Asks which film or series some videos belong to. */
export function RegroupDialog({ files, onClose }: { files: MediaFile[]; onClose: () => void }) {
  const client = useQueryClient()
  const [form, setForm] = useState(() => groupingOf(files))
  const save = useSave(async () => {
    // The film or the series may have been corrected while this dialog was open.
    const now = await readFile(files[0]?.id ?? 0)
    const isSameWork = now.work && now.work.id === files[0]?.work?.id
    await regroup(regroupingOf(files, isSameWork ? withNewest(form, files, [now]) : form))
    toast({ text: texts.regrouped })
    void refreshLibrary(client)
  })
  const only = files.length === 1 ? files[0] : undefined
  return (
    <Dialog
      title={only ? texts.regroupTitle(only.file_name) : texts.regroupTitleOfSeveral(files.length)}
      onClose={onClose}
      onSubmit={() => {
        if (!save.isPending) save.mutate(undefined, { onSuccess: onClose })
      }}
      actions={
        <>
          <Button onClick={onClose}>{commonTexts.cancel}</Button>
          <Button look="primary" type="submit" disabled={lacksTitle(form)}>
            {dialogTexts.save}
          </Button>
        </>
      }
    >
      <div className={styles.form}>
        <GroupingFields form={form} ofOneFile={only !== undefined} onChange={setForm} />
        {save.error && (
          <p role="alert" className={styles.error}>
            {errorLine(save.error)}
          </p>
        )}
      </div>
    </Dialog>
  )
}

interface GroupingFieldsProps {
  form: Grouping
  ofOneFile: boolean
  onChange: (form: Grouping) => void
}

/** The kind, the title and the numbers of some videos. */
export function GroupingFields({ form, ofOneFile, onChange }: GroupingFieldsProps) {
  const change = (part: Partial<Grouping>) => onChange({ ...form, ...part })
  const { kind } = form

  const number = (name: 'year' | 'season' | 'episode') => (
    <Field
      label={texts[name]}
      inputMode="numeric"
      maxLength={name === 'episode' ? 10 : 4}
      pattern={name === 'year' ? '(18|19|20)[0-9]{2}' : undefined}
      value={form[name]}
      onChange={({ target }) =>
        change({
          [name]: onlyDigits(target.value),
          ...(name === 'year' && { id: undefined }),
        })
      }
    />
  )

  return (
    <>
      <Choice
        label={texts.kind}
        options={optionsOf(texts.kinds)}
        value={kind}
        onChange={(next) => change({ kind: next, id: undefined })}
      />
      <p className={styles.text}>{texts.hints[kind]}</p>
      {(kind === 'film' || kind === 'series') && (
        <>
          <Field
            label={texts.title}
            maxLength={200}
            value={form.title}
            onChange={({ target }) => change({ title: target.value, id: undefined })}
          />
          <Existing kind={kind} form={form} onPick={change} />
          <div className={styles.numbers}>
            {number('year')}
            {ofOneFile && kind === 'series' && !form.extra && (
              <>
                {number('season')}
                {number('episode')}
              </>
            )}
          </div>
          {ofOneFile && (
            <Buttons>
              <Button
                look={form.extra ? 'chosen' : 'quiet'}
                aria-pressed={form.extra}
                onClick={() => change({ extra: !form.extra })}
              >
                {texts.extra}
              </Button>
            </Buttons>
          )}
        </>
      )}
    </>
  )
}

/** So many works are offered, so many ms after the last key. */
const MOST_OFFERED = 4
const TYPING = 200

interface ExistingProps {
  kind: 'film' | 'series'
  form: Grouping
  onPick: (part: Partial<Grouping>) => void
}

/** The works whose titles have the typed words. */
function Existing({ kind, form, onPick }: ExistingProps) {
  const search = useDebounced(form.title.trim(), TYPING)
  const { data = [] } = useQuery({
    ...foundWorksQuery(search, kind),
    enabled: search !== '',
  })
  return (
    data.length > 0 && (
      <Buttons role="group" aria-label={texts.existing}>
        {data.slice(0, MOST_OFFERED).map(({ id, title, year }) => (
          <Button
            key={id}
            look={id === form.id ? 'chosen' : 'quiet'}
            aria-pressed={id === form.id}
            onClick={() => onPick({ id, title, year: String(year ?? '') })}
          >
            <bdi>{year ? `${title} (${year})` : title}</bdi>
          </Button>
        ))}
      </Buttons>
    )
  )
}
