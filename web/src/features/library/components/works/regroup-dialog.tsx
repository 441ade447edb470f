import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query'
import { useRouter } from '@tanstack/react-router'
import { useState } from 'react'
import { Button } from '@/components/ui/button'
import { Choice, optionsOf } from '@/components/ui/choice'
import { Dialog } from '@/components/ui/dialog'
import { Field } from '@/components/ui/field'
import { Buttons } from '@/components/ui/page'
import { toast } from '@/components/ui/toast'
import { paths } from '@/config/paths'
import { errorLine } from '@/lib/error-words'
import { onlyDigits } from '@/lib/language/digits'
import { refreshLibrary } from '@/lib/library-key'
import type { MediaFile } from '@/lib/media-file'
import { commonTexts } from '@/lib/texts/common'
import { dialogTexts } from '@/lib/texts/library'
import { correctionTexts as texts } from '@/lib/texts/works'
import { useDebounced } from '@/lib/use-debounced'
import { foundWorksQuery, regroup } from '../../api/works'
import { type Grouping, groupingOf, regroupingOf } from '../../core/grouping'
import { workAddress } from '../../core/work'
import styles from '../dialogs/dialogs.module.css'

interface RegroupDialogProps {
  files: MediaFile[]
  /** The work whose page is open. The page follows the files. */
  shown?: number
  onClose: () => void
}

/** Asks which film or series some videos belong to. */
export function RegroupDialog({ files, shown, onClose }: RegroupDialogProps) {
  const client = useQueryClient()
  const { history } = useRouter()
  const [form, setForm] = useState(() => groupingOf(files))
  const change = (part: Partial<Grouping>) => setForm({ ...form, ...part })
  const save = useMutation({
    mutationFn: () => regroup(regroupingOf(files, form)),
    onSuccess: () => {
      toast({ text: texts.regrouped })
      void refreshLibrary(client)
    },
  })
  const { kind } = form
  const named = kind === 'film' || kind === 'series'
  const only = files.length === 1 ? files[0] : undefined

  const number = (name: 'year' | 'season' | 'episode') => (
    <Field
      label={texts[name]}
      inputMode="numeric"
      maxLength={name === 'episode' ? 10 : 4}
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
    <Dialog
      title={only ? texts.regroupTitle(only.file_name) : texts.regroupTitleOfSeveral(files.length)}
      onClose={onClose}
      onSubmit={() => {
        if (save.isPending) return
        save.mutate(undefined, {
          onSuccess: (work) => {
            onClose()
            if (shown !== undefined && work?.id !== shown)
              history.replace(work ? workAddress(work) : paths.photos)
          },
        })
      }}
      actions={
        <>
          <Button onClick={onClose}>{commonTexts.cancel}</Button>
          <Button look="primary" type="submit" disabled={named && form.title.trim() === ''}>
            {dialogTexts.save}
          </Button>
        </>
      }
    >
      <div className={styles.form}>
        <Choice
          label={texts.kind}
          options={optionsOf(texts.kinds)}
          value={kind}
          onChange={(next) => change({ kind: next, id: undefined })}
        />
        <p className={styles.text}>{texts.hints[kind]}</p>
        {named && (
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
              {only && kind === 'series' && !form.extra && (
                <>
                  {number('season')}
                  {number('episode')}
                </>
              )}
            </div>
            {only && (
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
        {save.error && (
          <p role="alert" className={styles.error}>
            {errorLine(save.error)}
          </p>
        )}
      </div>
    </Dialog>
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
