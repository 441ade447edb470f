import { useQuery } from '@tanstack/react-query'
import { CloudOff } from 'lucide-react'
import { paths } from '@/config/paths'
import { asSentence } from '@/lib/language/sentences'
import { errorTexts } from '@/lib/texts/common'
import { keepTexts } from '@/lib/texts/keeps'
import { homeTexts as texts } from '@/lib/texts/library'
import { usePendingChanges } from '../../api/changes'
import { connectionQuery } from '../../api/connection'
import { atHomeFilesQuery, PAGE_SIZE } from '../../api/files'
import { atHomeSeriesQuery, useWithFavourites } from '../../api/series'
import { filesAfter } from '../../core/change'
import { atHomeEntries, ROW_LENGTH } from '../../core/home-rows'
import { CardRow } from '../cards/card-row'
import styles from './home-page.module.css'

/** Says that no node reaches Telegram, and offers the films that play all the same. A lost channel has its own notice. */
export function OfflineNotice({ channelLost = false }) {
  const connection = useQuery(connectionQuery)
  const offline = channelLost || (connection.isSuccess && !connection.data.telegram)
  const files = useQuery({ ...atHomeFilesQuery(), enabled: offline, staleTime: 0 }).data?.files
  // The episodes of one long series can fill that list.
  const films = useQuery({
    ...atHomeFilesQuery({ hide_episodes: '1' }),
    enabled: offline && files?.length === PAGE_SIZE,
    staleTime: 0,
  }).data?.files
  const series = useWithFavourites(
    useQuery({ ...atHomeSeriesQuery, enabled: offline, staleTime: 0 }).data,
  )
  const changes = usePendingChanges()
  if (!offline) return null
  const entries = files
    ? atHomeEntries(filesAfter([...files, ...(films ?? [])], changes), series).slice(0, ROW_LENGTH)
    : []
  return (
    <>
      {!channelLost && (
        <div role="status" className={styles.offline}>
          <CloudOff size={24} aria-hidden="true" />
          <p>
            <b>{asSentence(errorTexts.noTelegram.title)}</b>{' '}
            {files?.length === 0 ? texts.nothingAtHome : texts.atHomePlays}
          </p>
        </div>
      )}
      <CardRow
        title={keepTexts.atHome}
        entries={entries}
        all={paths.recent}
        view={{ home: true }}
      />
    </>
  )
}
