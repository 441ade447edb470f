import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { Play } from 'lucide-react'
import { useMemo } from 'react'
import { buttonClass } from '@/components/ui/button'
import { Choice } from '@/components/ui/choice'
import { Buttons, PageHeader } from '@/components/ui/page'
import { paths } from '@/config/paths'
import { isNotFound } from '@/lib/api-error'
import { cardTitles, type MediaFile } from '@/lib/media-file'
import { emptyTexts, homeTexts, seriesTexts as texts } from '@/lib/texts/library'
import { usePendingChanges } from '../../api/changes'
import { seriesQuery } from '../../api/series'
import { filesAfter } from '../../core/change'
import { fileEntry, type Series } from '../../core/item'
import { factsOf } from '../cards/card-facts'
import { FilePoster } from '../cards/card-picture'
import { SeriesKeepMenu, SeriesKeeps } from '../keeps/series-keeps'
import { GonePage } from '../lists/empty'
import { LookMenu } from '../lists/list-header'
import { ListPage } from '../lists/list-page'
import { useView } from '../lists/use-view'
import styles from './series-page.module.css'

/** Episodes without a season in their names count as the first one. */
const seasonOf = (file: MediaFile) => file.season ?? 1

/** A series with the episodes of one season; by default of the season that is being watched. */
export function SeriesPage({ seriesKey }: { seriesKey: string }) {
  const { view, changeView } = useView()
  const query = useQuery(seriesQuery(seriesKey))
  const changes = usePendingChanges()
  const { series, files } = query.data ?? {}
  const seasons = [...new Set(files?.map(seasonOf))].sort((a, b) => a - b)
  const wanted = [view.season, series?.next ? seasonOf(series.next) : undefined, seasons[0]]
  const season = wanted.find((one) => one !== undefined && seasons.includes(one))

  const leading = useMemo(() => {
    const episodes = filesAfter(files ?? [], changes).filter((file) => seasonOf(file) === season)
    const titles = cardTitles(episodes)
    return episodes.map((file, i) =>
      fileEntry(file, titles[i]?.replace(`${file.series ?? ''} · `, '')),
    )
  }, [files, changes, season])

  if (isNotFound(query.error))
    return <GonePage title={emptyTexts.seriesGone} hint={emptyTexts.seriesGoneHint} />
  return (
    <ListPage
      name={series?.name ?? homeTexts.series}
      sources={[query]}
      leading={leading}
      part={season}
      empty={null}
      header={() =>
        series ? (
          <>
            <Cover series={series} season={season} />
            <div className={styles.seasons}>
              <Choice
                label={texts.seasons}
                options={seasons.map((value) => ({ value, text: texts.season(value) }))}
                value={season}
                onChange={(next) => changeView({ season: next })}
              />
              <LookMenu />
            </div>
          </>
        ) : (
          <PageHeader title={homeTexts.series} />
        )
      }
    />
  )
}

function Cover({ series, season }: { series: Series; season?: number }) {
  const next = series.next ?? series.cover
  const code = texts.code(next.season, next.episode ?? 1)
  const facts = factsOf({ type: 'series', series })
  if (series.watched > 0) facts.push(texts.watched(series.watched))
  return (
    <div className={styles.cover}>
      <div className={styles.picture}>
        <FilePoster file={series.cover} />
      </div>
      <div className={styles.about}>
        <PageHeader title={series.name} below={facts.join(' · ')} />
        <Buttons>
          <Link
            to={paths.watch}
            params={{ fileId: next.id }}
            className={buttonClass({ look: 'primary', large: true })}
            data-first-focus
          >
            <Play size={20} fill="currentColor" aria-hidden="true" />
            <span>{next.start_at > 0 ? texts.resume(code) : texts.play(code)}</span>
          </Link>
          <SeriesKeepMenu series={series} season={season} />
        </Buttons>
        <SeriesKeeps series={series} />
      </div>
    </div>
  )
}
