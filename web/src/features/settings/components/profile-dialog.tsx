import { keepPreviousData, useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { Button } from '@/components/ui/button'
import { Choice, optionsOf } from '@/components/ui/choice'
import { Dialog } from '@/components/ui/dialog'
import { Field } from '@/components/ui/field'
import { Group } from '@/components/ui/rows'
import { hasCode } from '@/lib/api-error'
import { errorLine } from '@/lib/error-words'
import { foldersQuery } from '@/lib/folders'
import { call } from '@/lib/http'
import { onlyDigits } from '@/lib/language/digits'
import type { Profile } from '@/lib/profiles'
import { commonTexts } from '@/lib/texts/common'
import { profileTexts as texts } from '@/lib/texts/profiles'
import { playbackTexts } from '@/lib/texts/settings'
import { unratedQuery, useProfileChange } from '../api/profiles'
import { mergeLimits } from '../core/profile-change'
import { whatItSees } from '../core/profile-words'
import { FolderChoices } from './folder-choices'
import { OnOrOff } from './playback'
import styles from './settings-page.module.css'

/** The server takes no higher age limit. */
const OLDEST = 21

interface Props {
  /** Missing: a profile is added. */
  profile?: Profile
  onClose: () => void
}

/** Adds or changes a profile, and says meanwhile what it will see. */
export function ProfileDialog({ profile, onClose }: Props) {
  const [name, setName] = useState(profile?.name ?? '')
  const [child, setChild] = useState(profile?.child ?? true)
  const [age, setAge] = useState(String(profile?.max_age ?? ''))
  const [chosen, setChosen] = useState(profile?.folder_ids ?? [])
  const named = useQuery({ ...foldersQuery(chosen), placeholderData: keepPreviousData })
  const [switched, setSwitched] = useState<boolean>()
  // Until somebody switches it, autoplay follows the kind of the profile.
  const saved = child === profile?.child ? profile.autoplay : undefined
  const autoplay = switched ?? saved ?? !child
  const [tried, setTried] = useState(false)
  const save = useProfileChange()

  const body = {
    name: name.trim(),
    folder_ids: child ? chosen : [],
    max_age: child && age !== '' ? Number(age) : null,
    autoplay,
  }
  const taken = hasCode(save.error, 'name_taken')
  const badAge = (body.max_age ?? 0) > OLDEST
  // The server would make an adult's profile of it.
  const unlimited = child && chosen.length === 0 && age === ''

  /** What was not changed here may have been changed on another device, and stays. */
  async function change(shown: Profile) {
    const sameLimits =
      body.max_age === shown.max_age && body.folder_ids.join() === shown.folder_ids.join()
    const now = (await call('GET /api/profiles', {})).find(({ id }) => id === shown.id) ?? shown
    return call('PATCH /api/profiles/{id}', {
      path: { id: shown.id },
      body: {
        name: body.name === shown.name ? undefined : body.name,
        autoplay: switched ?? (autoplay === shown.autoplay ? undefined : autoplay),
        ...(sameLimits ? {} : mergeLimits(shown, body, now)),
      },
    })
  }

  function submit() {
    setTried(true)
    if (body.name === '' || badAge || unlimited || save.isPending) return
    save.mutate(() => (profile ? change(profile) : call('POST /api/profiles', { body })), {
      onSuccess: onClose,
    })
  }

  const badName = tried && body.name === '' ? texts.needsName : taken ? texts.nameTaken : undefined
  const problem =
    save.error && !taken ? errorLine(save.error) : tried && unlimited && texts.needsLimit
  return (
    <Dialog
      wide
      title={profile ? texts.editNamed(profile.name) : texts.add}
      onClose={onClose}
      onSubmit={submit}
      actions={
        <>
          <Button onClick={onClose}>{commonTexts.cancel}</Button>
          <Button look="primary" type="submit">
            {texts.save}
          </Button>
        </>
      }
    >
      <div className={styles.form}>
        <Field
          label={texts.name}
          value={name}
          error={badName}
          onChange={({ target }) => {
            setName(target.value)
            if (taken) save.reset()
          }}
        />
        <div>
          <Choice
            label={texts.kind}
            options={optionsOf(texts.kinds)}
            value={child ? 'child' : 'adult'}
            onChange={(kind) => setChild(kind === 'child')}
          />
        </div>
        <div className={styles.rows}>
          <OnOrOff label={playbackTexts.autoplay} value={autoplay} onChange={setSwitched} />
        </div>
        {child && (
          <>
            <Field
              label={texts.age}
              inputMode="numeric"
              maxLength={2}
              value={age}
              error={badAge ? texts.badAge(OLDEST) : undefined}
              onChange={({ target }) => setAge(onlyDigits(target.value))}
            />
            <Group title={texts.folders}>
              <div className={styles.form}>
                <FolderChoices chosen={chosen} onChange={setChosen} />
              </div>
            </Group>
          </>
        )}
        <div role="status" className={styles.summary}>
          {whatItSees({ ...body, child }, named.data ?? [])}
          <Unrated folders={body.folder_ids} hasLimit={body.max_age !== null} />
        </div>
        {problem && (
          <p role="alert" className={styles.problem}>
            {problem}
          </p>
        )}
      </div>
    </Dialog>
  )
}

/** Warns of the films and series that no age limit hides in these folders. */
function Unrated({ folders, hasLimit }: { folders: number[]; hasLimit: boolean }) {
  const { films = 0, series = 0 } = useQuery(unratedQuery(folders)).data ?? {}
  if (films + series === 0) return null
  return (
    <div className={styles.unrated}>
      {films > 0 && <strong>{texts.unratedFilms(films)}</strong>}
      {series > 0 && <strong>{texts.unratedSeries(series)}</strong>}
      {hasLimit && texts.unratedAdvice}
    </div>
  )
}
