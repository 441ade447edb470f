import { Link } from '@tanstack/react-router'
import { Copy, Keyboard } from 'lucide-react'
import { Button, buttonClass } from '@/components/ui/button'
import { Choice, optionsOf } from '@/components/ui/choice'
import { Buttons } from '@/components/ui/page'
import { paths } from '@/config/paths'
import type { Schemas } from '@/lib/api.gen'
import { prefer, type Preferences, preferences } from '@/lib/preferences'
import { useStore } from '@/lib/store'
import { settingsTexts as texts } from '@/lib/texts/settings'
import { useWatchOnly } from '@/lib/viewer'
import { Backup } from './backup'
import { BotFolder } from './bot-folder'
import { ConnectDevice } from './connect-device'
import { Languages } from './languages'
import { Lookups } from './lookups'
import { NfoMarks } from './nfo-marks'
import { Opening } from './opening'
import { Playback } from './playback'
import styles from './settings-page.module.css'

/** The preferences of this browser, the person's languages, and for administrators the backups. */
export function SettingsPage({ me, onHelp }: { me: Schemas['User']; onHelp: () => void }) {
  const { admin } = me
  const watchOnly = useWatchOnly()
  const chosen = useStore(preferences)

  function setting<K extends 'theme' | 'textSize' | 'singleKeys'>(
    key: K,
    names: Record<Preferences[K], string>,
    hint?: string,
  ) {
    return (
      <section className={styles.setting}>
        <div>
          <h2>{texts[key]}</h2>
          {hint !== undefined && <p>{hint}</p>}
        </div>
        <Choice
          label={texts[key]}
          options={optionsOf(names)}
          value={chosen[key]}
          onChange={(value) => prefer({ [key]: value })}
        />
      </section>
    )
  }

  return (
    <div className={styles.settings}>
      {setting('theme', texts.themes, texts.thisDevice)}
      {setting('textSize', texts.textSizes, texts.textSizeHint)}
      {setting('singleKeys', texts.switched, texts.singleKeysHint)}
      <Opening me={me} />
      <Playback />
      {(!watchOnly || me.profile) && <Languages />}
      {!watchOnly && <Lookups admin={admin} />}
      {!me.profile?.child && <NfoMarks />}
      {!watchOnly && <BotFolder />}
      <ConnectDevice me={me} />
      {admin && <Backup />}
      <section className={styles.setting}>
        <h2>{texts.tools}</h2>
        <Buttons>
          {!watchOnly && (
            <Link to={paths.duplicates} className={buttonClass({})}>
              <Copy size={18} aria-hidden="true" />
              <span>{texts.duplicates}</span>
            </Link>
          )}
          <Button onClick={onHelp}>
            <Keyboard size={18} aria-hidden="true" />
            <span>{texts.shortcuts}</span>
          </Button>
        </Buttons>
      </section>
    </div>
  )
}
