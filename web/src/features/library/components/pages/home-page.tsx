import { useQuery } from '@tanstack/react-query'
import { Page } from '@/components/ui/page'
import { paths, ROOT } from '@/config/paths'
import { screenNames } from '@/lib/texts/common'
import { homeTexts as texts } from '@/lib/texts/library'
import { usePendingChanges } from '../../api/changes'
import { filesQuery } from '../../api/files'
import { useFolders } from '../../api/folders'
import { watchingQuery } from '../../api/home'
import { seriesListQuery } from '../../api/series'
import { filesAfter, seriesAfter } from '../../core/change'
import { fileEntries, recentEntries, ROW_LENGTH } from '../../core/home-rows'
import { folderEntry, isReceived, seriesEntry } from '../../core/item'
import { childrenOf } from '../../core/tree'
import { queryOf } from '../../core/view'
import { CardRow } from '../cards/card-row'
import { EmptyFolder } from '../lists/empty'
import { isLoading, Loaded } from '../lists/loaded'
import styles from './home-page.module.css'
import { OfflineNotice } from './offline-notice'

const everything = { folder_id: ROOT, recursive: '1' } as const

/** What to watch next, and what is new. */
export function HomePage() {
  const watching = useQuery(watchingQuery)
  const recent = useQuery(filesQuery({ ...queryOf({}, 'new'), ...everything }))
  const favourites = useQuery(filesQuery({ ...queryOf({ favourite: true }, 'new'), ...everything }))
  const allSeries = useQuery(seriesListQuery())
  const { query: allFolders, folders } = useFolders()
  const changes = usePendingChanges()
  const sources = [watching, recent, favourites, allSeries, allFolders]

  const started = filesAfter(watching.data?.started ?? [], changes)
  const nextUp = filesAfter(watching.data?.nextUp ?? [], changes)
  const liked = filesAfter(favourites.data?.files ?? [], changes)
  const series = seriesAfter(allSeries.data ?? [], changes)
  const top = childrenOf(folders, ROOT).map(folderEntry)
  const rows: Parameters<typeof CardRow>[0][] = [
    { title: texts.continueWatching, entries: fileEntries(started.filter((one) => one.last_pos)) },
    { title: texts.nextUp, entries: fileEntries(nextUp.filter((one) => !one.completed)) },
    {
      title: texts.recent,
      entries: recentEntries(filesAfter(recent.data?.files ?? [], changes), series),
      all: paths.recent,
    },
    { title: texts.shared, entries: top.filter(({ item }) => isReceived(item)) },
    { title: texts.series, entries: series.map(seriesEntry) },
    {
      title: texts.folders,
      entries: top.filter(({ item }) => !isReceived(item)),
      all: paths.library,
    },
    {
      title: texts.favourites,
      entries: fileEntries(liked.filter((one) => one.favorite)),
      all: paths.favourites,
    },
  ]
  const drawn = rows.map((row) => (
    <CardRow key={row.title} {...row} entries={row.entries.slice(0, ROW_LENGTH)} />
  ))

  return (
    <Page name={screenNames.home} busy={isLoading(sources)}>
      <h1 className="visually-hidden">{screenNames.home}</h1>
      <Loaded sources={sources}>
        <OfflineNotice series={series} />
        <div className={styles.watching}>{drawn.slice(0, 2)}</div>
        {drawn.slice(2)}
        {rows.every((row) => row.entries.length === 0) && <EmptyFolder />}
      </Loaded>
    </Page>
  )
}
