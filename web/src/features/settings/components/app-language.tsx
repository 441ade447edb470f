import { Languages } from 'lucide-react'
import { Menu } from '@/components/ui/menu'
import { paths } from '@/config/paths'
import type { Schemas } from '@/lib/api.gen'
import { languageAt, languages } from '@/lib/language/choice'
import { currentLanguage } from '@/lib/language/current'
import { running } from '@/lib/running'
import { appLanguageTexts as texts } from '@/lib/texts/language'
import { viewerOf } from '@/lib/viewer'
import { useSetAppLanguage } from '../api/app-language'
import styles from './settings-page.module.css'

/** Lets each viewer choose the language of the app. The icon is for those who cannot read the present one. */
export function AppLanguage({ me }: { me: Schemas['User'] }) {
  const { mutate } = useSetAppLanguage(viewerOf(me))
  // A server whose database is away names no language.
  if (me.language === undefined) return null
  const automatic = { tag: '', name: texts.automatic }
  const chosen = languages.find(({ tag }) => tag === me.language) ?? automatic
  const waits = running.size > 0 && languageAt(paths.settings).tag !== currentLanguage().tag
  return (
    <section className={styles.setting}>
      <div>
        <h2>{texts.title}</h2>
        <p aria-live="polite">{waits ? texts.later : texts.hint}</p>
      </div>
      <Menu
        look="quiet"
        label={`${texts.title}: ${chosen.name}`}
        items={[automatic, ...languages].map(({ tag, name }) => ({
          label: name,
          lang: tag || undefined,
          checked: tag === chosen.tag,
          onSelect: () => mutate(tag),
        }))}
      >
        <Languages size={18} aria-hidden="true" />
        <span>{chosen.name}</span>
      </Menu>
    </section>
  )
}
