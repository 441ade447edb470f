import { Choice } from '@/components/ui/choice'
import type { Schemas } from '@/lib/api.gen'
import { knownName } from '@/lib/name-of'
import { prefer, preferences } from '@/lib/preferences'
import { useProfiles } from '@/lib/profiles'
import { useStore } from '@/lib/store'
import { settingsTexts as texts } from '@/lib/texts/settings'
import { viewerOf } from '@/lib/viewer'
import styles from './settings-page.module.css'

/** Lets a person with profiles say whether this browser opens with "Who is watching?". */
export function Opening({ me }: { me: Schemas['User'] }) {
  const { owner } = useStore(preferences)
  const viewer = viewerOf(me)
  if (useProfiles().length === 0) return null
  return (
    <section className={styles.setting}>
      <div>
        <h2>{texts.opening}</h2>
        <p>{texts.openingHint(me.profile?.name ?? knownName(me))}</p>
      </div>
      <Choice
        label={texts.opening}
        options={[
          { value: undefined, text: texts.ask },
          { value: viewer, text: texts.dontAsk },
        ]}
        value={owner === viewer ? viewer : undefined}
        onChange={(owner) => prefer({ owner })}
      />
    </section>
  )
}
