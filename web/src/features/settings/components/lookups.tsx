import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { Answered } from '@/components/ui/answered'
import { Button } from '@/components/ui/button'
import { InEnglish } from '@/components/ui/in-english'
import { Buttons } from '@/components/ui/page'
import { TmdbNotice } from '@/components/ui/tmdb-notice'
import type { Schemas } from '@/lib/api.gen'
import { lookupsQuery } from '@/lib/lookups'
import { lookupSetupTexts } from '@/lib/texts/admin/lookups'
import { lookupTexts as texts } from '@/lib/texts/lookups'
import { lookupSettingsQuery } from '../api/lookups'
import { LookupFoldersDialog } from './lookup-folders-dialog'
import { LookupSettingsDialog } from './lookup-settings-dialog'
import styles from './settings-page.module.css'

/** Says which titles go to TMDB and TVmaze, and opens the dialogs that change it. */
export function Lookups({ admin }: { admin: boolean }) {
  const query = useQuery(lookupsQuery)
  const settings = useQuery({ ...lookupSettingsQuery, enabled: admin }).data
  const [open, setOpen] = useState<'settings' | 'folders'>()
  const onClose = () => setOpen(undefined)
  const lookups = query.data
  // A wall without posters leads here.
  const linked = location.hash === '#lookups'
  return (
    <>
      <section className={styles.setting}>
        <div className={styles.explanation}>
          <h3>{texts.title}</h3>
          <Answered query={query}>{(lookups) => <p>{stateOf(lookups, admin)}</p>}</Answered>
          {lookups?.enabled && (
            <p>
              {lookups.has_key ? <TmdbNotice logo={lookups.tmdb_logo_url} /> : texts.onlySeries}
            </p>
          )}
          {settings?.problem && (
            <p role="alert" lang="en" dir="ltr" className={styles.problem}>
              {settings.problem}
            </p>
          )}
        </div>
        <Buttons>
          {lookups?.enabled && (
            <Button autoFocus={linked} onClick={() => setOpen('folders')}>
              {texts.choose}
            </Button>
          )}
          {settings && (
            <Button
              lang="en"
              autoFocus={linked && !settings.enabled}
              onClick={() => setOpen('settings')}
            >
              {lookupSetupTexts.setUp}
            </Button>
          )}
        </Buttons>
      </section>
      {open === 'settings' && settings && (
        <InEnglish>
          <LookupSettingsDialog {...{ settings, onClose }} />
        </InEnglish>
      )}
      {open === 'folders' && lookups && <LookupFoldersDialog {...{ lookups, onClose }} />}
    </>
  )
}

function stateOf({ enabled, folder_ids, releases }: Schemas['Lookups'], admin: boolean): string {
  if (!enabled) return admin ? texts.off : `${texts.off} ${texts.askAdmin}`
  return folder_ids.length > 0 || releases
    ? texts.chosen(folder_ids.length, releases)
    : texts.nothing
}
