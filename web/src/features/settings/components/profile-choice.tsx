import { Choice } from '@/components/ui/choice'
import type { Schemas } from '@/lib/api.gen'
import { nameOf } from '@/lib/name-of'
import { useProfiles } from '@/lib/profiles'
import { accountTexts as texts } from '@/lib/texts/settings'
import styles from './settings-page.module.css'

interface ProfileChoiceProps {
  me: Schemas['User']
  /** null = the person. */
  value: number | null
  onChange: (profile: number | null) => void
}

/** Lets a person with profiles choose the profile of an app password. */
export function ProfileChoice({ me, value, onChange }: ProfileChoiceProps) {
  const profiles = useProfiles().map(({ id, name }) => ({ value: id, text: name }))
  if (profiles.length === 0) return null
  return (
    <div className={styles.scope}>
      <p aria-hidden="true">{texts.profile}</p>
      <Choice
        label={texts.profile}
        options={[{ value: null, text: nameOf(me) }, ...profiles]}
        value={value}
        onChange={onChange}
      />
    </div>
  )
}
