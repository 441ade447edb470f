import { useMemo } from 'react'
import { Choice } from '@/components/ui/choice'
import { oneVersionEach, seasonOf, titleInWork } from '@/lib/episodes'
import type { MediaFile } from '@/lib/media-file'
import { useTvLayout } from '@/lib/preferences'
import { episodeTexts as texts } from '@/lib/texts/episodes'
import { workTexts } from '@/lib/texts/works'
import { usePendingChanges } from '../../api/changes'
import { filesAfter } from '../../core/change'
import { watchEntries } from '../../core/home-rows'
import { withRole, type WorkDetails } from '../../core/work'
import { SeriesKeepMenu, SeriesKeeps } from '../keeps/series-keeps'
import { LookMenu } from '../lists/list-header'
import { ListPage } from '../lists/list-page'
import type { Source } from '../lists/loaded'
import { useView } from '../lists/use-view'
import { People } from './people'
import { RelatedWorks } from './related-works'
import { WorkHeader } from './work-header'
import { FavouriteButton } from './work-menu'
import styles from './work-page.module.css'

/** In the address and among the seasons, the extras have this number. */
const EXTRAS = 9999

const partOf = (file: MediaFile) => (file.work?.role === 'extra' ? EXTRAS : seasonOf(file))

/** A series with the episodes of one season; by default of the season that is being watched. */
export function SeriesPage({ work, source }: { work: WorkDetails; source: Source }) {
  const { view, changeView } = useView()
  const tv = useTvLayout()
  const changes = usePendingChanges()
  const files = useMemo(
    () => withRole(oneVersionEach(work.files), 'episode', 'special', 'part', 'version', 'extra'),
    [work.files],
  )
  // The specials stand after the last season.
  const parts = [...new Set(files.map(partOf))].sort(
    (a, b) => (a || EXTRAS - 1) - (b || EXTRAS - 1),
  )
  const wanted = [view.season, work.play ? seasonOf(work.play) : undefined, parts[0]]
  const part = wanted.find((one) => one !== undefined && parts.includes(one))

  const leading = useMemo(() => {
    const shown = filesAfter(files, changes).filter((file) => partOf(file) === part)
    return watchEntries(shown, titleInWork)
  }, [files, changes, part])

  const key = work.series_key ?? ''
  return (
    <ListPage
      {...{ leading, part }}
      name={work.title}
      shape={leading.some((entry) => entry.plot) ? 'episode' : undefined}
      sources={[source]}
      empty={null}
      footer={
        <>
          <People work={work} />
          <RelatedWorks work={work} />
        </>
      }
      header={() => (
        <>
          <WorkHeader
            work={work}
            buttons={
              <>
                <SeriesKeepMenu
                  seriesKey={key}
                  name={work.title}
                  season={part === EXTRAS ? 0 : part}
                />
                <FavouriteButton work={work} />
              </>
            }
          >
            <SeriesKeeps seriesKey={key} />
          </WorkHeader>
          <div className={styles.seasons}>
            <Choice
              label={texts.seasons}
              options={parts.map((value) => ({
                value,
                text: value === EXTRAS ? workTexts.extras : texts.season(value),
              }))}
              value={part}
              onChange={(season) => changeView({ season })}
            />
            {!tv && <LookMenu />}
          </div>
        </>
      )}
    />
  )
}
