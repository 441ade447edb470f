import { useQuery } from '@tanstack/react-query'
import type { ReactNode } from 'react'
import { LostChannelNotice, LostStorageNotice } from '@/components/ui/lost-channel-notice'
import { Page } from '@/components/ui/page'
import { paths, ROOT } from '@/config/paths'
import { isScanning, useChannels } from '@/lib/channels'
import { isCueSheet, isUnavailable } from '@/lib/media-file'
import { useTvLayout } from '@/lib/preferences'
import { lossesQuery } from '@/lib/storage'
import { screenNames } from '@/lib/texts/common'
import { homeTexts as texts } from '@/lib/texts/library'
import { usePendingChanges } from '../../api/changes'
import { homeQuery } from '../../api/home'
import { listRowQuery } from '../../api/lists'
import { usePrepared } from '../../api/prepare'
import { newWorksQuery } from '../../api/works'
import { filesAfter, foldersAfter, offersAfter } from '../../core/change'
import { albumEntries, fileEntries, offerEntries, ROW_LENGTH } from '../../core/home-rows'
import { folderEntry, isReceived, workEntry } from '../../core/item'
import { FAVOURITES, listEntries, WATCH_LATER } from '../../core/lists'
import { childrenOf } from '../../core/tree'
import { CardRow, ShortRows } from '../cards/card-row'
import { EmptyFolder } from '../lists/empty'
import { isLoading, Loaded } from '../lists/loaded'
import { Featured } from '../works/featured'
import { ChannelNotice } from './channel-notice'
import { OfflineNotice } from './offline-notice'

/** What to watch next, and what is new. The children stand above it, below the alarms. */
export function HomePage({ admin, children }: { admin: boolean; children?: ReactNode }) {
  const home = useQuery(homeQuery)
  const favourites = useQuery(listRowQuery(FAVOURITES, { limit: ROW_LENGTH }))
  const later = useQuery(listRowQuery(WATCH_LATER, { limit: ROW_LENGTH }))
  const films = useQuery(newWorksQuery('film'))
  const series = useQuery(newWorksQuery('series'))
  const albums = useQuery(newWorksQuery('album'))
  const tv = useTvLayout()
  const changes = usePendingChanges()
  const scanning = useChannels().filter(isScanning)
  const losses = useQuery(lossesQuery).data
  const sources = [home, favourites, later, films, series, albums]

  const started = offersAfter(home.data?.continue_watching ?? [], changes)
  usePrepared(started[0])
  const nextUp = offersAfter(home.data?.next_up ?? [], changes)
  const newest = filesAfter(home.data?.recent ?? [], changes)
  const playable = [...(films.data ?? []), ...(series.data ?? [])].filter(
    ({ play }) => !(play && isUnavailable(play)),
  )
  const pictured = playable.filter((one) => one.backdrop_url)
  const best = pictured.length > 0 ? pictured : playable
  const featured = best.find((one) => !one.watched) ?? best[0]
  const top = childrenOf(foldersAfter(home.data?.folders ?? [], changes), ROOT).map(folderEntry)
  const rows: Parameters<typeof CardRow>[0][] = [
    { title: texts.continueWatching, entries: offerEntries(started, 'started') },
    { title: texts.nextUp, entries: offerEntries(nextUp, 'next') },
    { title: texts.watchLater, entries: listEntries(later.data ?? []), listId: WATCH_LATER },
    {
      title: texts.films,
      entries: films.data?.map(workEntry) ?? [],
      all: paths.films,
      view: { sort: 'new' },
    },
    {
      title: texts.series,
      entries: series.data?.map(workEntry) ?? [],
      all: paths.series,
      view: { sort: 'new' },
    },
    { title: texts.albums, entries: albumEntries(albums.data, 'music'), all: paths.music },
    { title: texts.books, entries: albumEntries(albums.data, 'books'), all: paths.music },
    // The files of works are in the rows above.
    {
      title: texts.recent,
      entries: fileEntries(newest.filter((one) => !one.work && !isCueSheet(one))),
      all: paths.recent,
    },
    { title: texts.shared, entries: top.filter(({ item }) => isReceived(item)) },
    { title: texts.favourites, entries: listEntries(favourites.data ?? []), all: paths.favourites },
  ]
  const drawn = rows.map((row) => (
    <CardRow key={row.title} {...row} entries={row.entries.slice(0, ROW_LENGTH)} />
  ))

  return (
    <Page name={screenNames.home} busy={isLoading(sources)}>
      <h1 className="visually-hidden">{screenNames.home}</h1>
      <Loaded sources={sources}>
        {losses?.channel_lost && <LostStorageNotice losses={losses} admin={admin} />}
        {losses?.lost_channels?.map((channel) => (
          <LostChannelNotice key={channel.id} channel={channel} />
        ))}
        <OfflineNotice channelLost={losses?.channel_lost} />
        <ChannelNotice channels={scanning} />
        {children}
        {featured && !tv && <Featured work={featured} />}
        <ShortRows>{drawn.slice(0, 2)}</ShortRows>
        <ShortRows>{drawn.slice(2, 7)}</ShortRows>
        {drawn.slice(7)}
        {rows.every((row) => row.entries.length === 0) && <EmptyFolder />}
      </Loaded>
    </Page>
  )
}
