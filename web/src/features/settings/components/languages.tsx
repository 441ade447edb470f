import { useQuery } from '@tanstack/react-query'
import { Answered } from '@/components/ui/answered'
import { Choice, optionsOf } from '@/components/ui/choice'
import { Menu } from '@/components/ui/menu'
import { Buttons } from '@/components/ui/page'
import type { Schemas } from '@/lib/api.gen'
import { languagesQuery } from '@/lib/languages'
import { languageTexts as texts } from '@/lib/texts/settings'
import { useChangeLanguages } from '../api/languages'
import { OnOrOff } from './playback'
import styles from './settings-page.module.css'

/** The server stores at most so many languages in a list. */
const MOST = 10

/** The languages with which films start for this person, on all devices. */
export function Languages() {
  const query = useQuery(languagesQuery)
  const change = useChangeLanguages()
  return (
    <section className={styles.setting}>
      <p>{texts.hint}</p>
      <Answered query={query}>
        {({
          audio,
          subtitles,
          subtitle_mode,
          default_subtitles,
          narration,
          deaf_subtitles,
          offered,
        }) => (
          <div className={styles.rows}>
            <LanguageList
              label={texts.audio}
              {...{ offered, codes: audio }}
              onChange={(audio) => change({ audio })}
            />
            <LanguageList
              label={texts.subtitles}
              {...{ offered, codes: subtitles }}
              onChange={(subtitles) => change({ subtitles })}
            />
            <div>
              <h3>{texts.mode}</h3>
              <Choice<keyof typeof texts.modes>
                label={texts.mode}
                options={optionsOf(texts.modes)}
                value={default_subtitles ? 'marked' : subtitle_mode}
                onChange={(mode) =>
                  change({
                    subtitle_mode: mode === 'marked' ? 'forced' : mode,
                    default_subtitles: mode === 'marked',
                  })
                }
              />
            </div>
            <p>{texts.modeHints[default_subtitles ? 'marked' : subtitle_mode]}</p>
            <OnOrOff
              label={texts.narration}
              value={narration === true}
              onChange={(narration) => change({ narration })}
            />
            <OnOrOff
              label={texts.deafSubtitles}
              value={deaf_subtitles === true}
              onChange={(deaf_subtitles) => change({ deaf_subtitles })}
            />
          </div>
        )}
      </Answered>
    </section>
  )
}

interface ListProps {
  label: string
  codes: string[]
  offered: Schemas['Languages']['offered']
  onChange: (codes: string[]) => void
}

/** A menu for each place of a list, and one for the next place. Each keeps the focus when it changes. */
function LanguageList({ label, codes, offered, onChange }: ListProps) {
  const put = (at: number, ...code: string[]) =>
    onChange([...new Set([...codes.slice(0, at), ...code, ...codes.slice(at + 1)])])
  return (
    <div>
      <h3>{label}</h3>
      <Buttons>
        {[...codes, undefined].slice(0, MOST).map((chosen, at) => {
          const name = offered.find(({ code }) => code === chosen)?.name
          const text = name === undefined ? texts.add : `${at + 1}. ${name}`
          const languages = offered.map(({ code, name }) => ({
            label: name,
            checked: code === chosen,
            onSelect: () => put(at, code),
          }))
          const remove = { label: texts.remove, onSelect: () => put(at) }
          return (
            <Menu
              key={at}
              label={`${label}: ${text}`}
              look={chosen ? 'chosen' : 'quiet'}
              items={chosen ? [remove, ...languages] : languages}
            >
              {text}
            </Menu>
          )
        })}
      </Buttons>
    </div>
  )
}
