import { useQuery } from '@tanstack/react-query'
import { Answered } from '@/components/ui/answered'
import { Choice, optionsOf } from '@/components/ui/choice'
import { playbackTexts as texts, settingsTexts } from '@/lib/texts/settings'
import { playbackQuery, useChangePlayback } from '../api/playback'
import { Entry } from './entry'
import styles from './settings-page.module.css'

/** What the player does by itself for this profile, on all devices. */
export function Playback() {
  // While the entry is closed, nothing reads the data, so its arrival would not be noticed.
  const query = useQuery({ ...playbackQuery, notifyOnChangeProps: 'all' })
  const change = useChangePlayback()
  return (
    <Entry title={texts.playback} hash="playback">
      <div className={styles.setting}>
        <p>{texts.hint}</p>
        <Answered query={query}>
          {({ autoplay, skip_intros, can_change_autoplay }) => (
            <div className={styles.rows}>
              {can_change_autoplay ? (
                <OnOrOff
                  label={texts.autoplay}
                  value={autoplay}
                  onChange={(autoplay) => change({ autoplay })}
                />
              ) : (
                <div>
                  <h3>{texts.autoplay}</h3>
                  <p>{texts.setByAdult(autoplay)}</p>
                </div>
              )}
              <OnOrOff
                label={texts.skipIntros}
                value={skip_intros}
                onChange={(skip_intros) => change({ skip_intros })}
              />
            </div>
          )}
        </Answered>
      </div>
    </Entry>
  )
}

export function OnOrOff(props: { label: string; value: boolean; onChange: (on: boolean) => void }) {
  return (
    <div>
      <h3>{props.label}</h3>
      <Choice
        label={props.label}
        options={optionsOf(settingsTexts.switched)}
        value={props.value ? 'on' : 'off'}
        onChange={(value) => props.onChange(value === 'on')}
      />
    </div>
  )
}
