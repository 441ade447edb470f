import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import { createPortal } from 'react-dom'
import { TmdbNotice } from '@/components/ui/tmdb-notice'
import { lookupsQuery } from '@/lib/lookups'
import { matchTexts, providerTexts } from '@/lib/texts/lookups'
import { workTexts } from '@/lib/texts/works'
import { useWatchOnly } from '@/lib/viewer'
import type { WorkDetails } from '../../core/work'
import { MatchDialog } from './match-dialog'
import styles from './work-text.module.css'

/** Names the provider of a description as its terms ask, and lets the owner change the match. */
export function WorkSource({ work }: { work: WorkDetails }) {
  const { source, kind } = work
  const canChange = !useWatchOnly() && work.can_change
  const fromTmdb = source?.provider === 'tmdb'
  const lookups = useQuery({ ...lookupsQuery, enabled: canChange || fromTmdb }).data
  const [open, setOpen] = useState(false)
  const canMatch = canChange && lookups?.enabled && (lookups.has_key || kind === 'series')
  if (!source?.url && !canMatch) return null
  const provider = source && providerTexts[source.provider]
  return (
    <div className={styles.source}>
      {source?.url && (
        <a className={styles.link} href={source.url} target="_blank" rel="noreferrer">
          {workTexts.source(provider?.name ?? source.provider)}
        </a>
      )}
      {canMatch && (
        <button type="button" className={styles.link} onClick={() => setOpen(true)}>
          {matchTexts.change}
        </button>
      )}
      {provider && (
        <small>{fromTmdb ? <TmdbNotice logo={lookups?.tmdb_logo_url} /> : provider.notice}</small>
      )}
      {/* The banner is dark in each theme. */}
      {open &&
        createPortal(<MatchDialog work={work} onClose={() => setOpen(false)} />, document.body)}
    </div>
  )
}
