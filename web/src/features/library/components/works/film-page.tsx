import { Link } from '@tanstack/react-router'
import { Captions, Check, Heart, RotateCcw } from 'lucide-react'
import { lazy, Suspense } from 'react'
import { buttonClass, IconButton } from '@/components/ui/button'
import { Meter } from '@/components/ui/meter'
import { Page } from '@/components/ui/page'
import { paths } from '@/config/paths'
import { titleInWork } from '@/lib/episodes'
import { languageName } from '@/lib/language-name'
import { type Fact, formatList, joinFacts } from '@/lib/language/lists'
import { type MediaFile, watchedPart } from '@/lib/media-file'
import { cardTexts } from '@/lib/texts/library'
import { trackTexts } from '@/lib/texts/player'
import { workTexts as texts } from '@/lib/texts/works'
import { usePendingChanges } from '../../api/changes'
import { usePathsOfCopies } from '../../api/folders'
import { filesAfter } from '../../core/change'
import { watchEntries } from '../../core/home-rows'
import type { Item } from '../../core/item'
import { withRole, type WorkDetails } from '../../core/work'
import { leftOf } from '../cards/card-facts'
import { CardRow } from '../cards/card-row'
import { Loaded, type Source } from '../lists/loaded'
import { useTools } from '../tools/tools'
import { People } from './people'
import { RelatedWorks } from './related-works'
import { WorkHeader } from './work-header'
import styles from './banner.module.css'
import pageStyles from './work-page.module.css'

// The page is complete without this part.
const FilmDrop = lazy(async () => ({
  default:
    (await import('../dialogs/tracks-dialog').catch(() => undefined))?.FilmDrop ?? (() => null),
}))

/** A film with its versions, its tracks and its extras. */
export function FilmPage({ work, source }: { work: WorkDetails; source: Source }) {
  const changes = usePendingChanges()
  const files = filesAfter(work.files, changes)
  const [play] = filesAfter(work.play ? [work.play] : [], changes)
  const left = play && leftOf(play)
  const versions = withRole(files, 'version', 'part')
  const pathOf = usePathsOfCopies(versions)
  return (
    <Page name={work.title}>
      <WorkHeader work={work} buttons={play && <FilmButtons work={work} file={play} />}>
        {play && left && (
          <div className={pageStyles.progress}>
            <Meter dir="ltr" label={cardTexts.watched} part={watchedPart(play) ?? 0} />
            {left}
          </div>
        )}
      </WorkHeader>
      <Loaded sources={[source]}>
        <People work={work} />
        {play && <Tracks work={work} file={play} />}
        {versions.length > 1 && (
          <CardRow
            title={withRole(versions, 'version').length > 0 ? texts.versions : texts.parts}
            entries={watchEntries(versions, titleInWork, pathOf)}
          />
        )}
        <CardRow
          title={texts.extras}
          entries={watchEntries(withRole(files, 'extra'), titleInWork)}
        />
        <RelatedWorks work={work} />
      </Loaded>
      <Suspense>{play && <FilmDrop file={play} />}</Suspense>
    </Page>
  )
}

function FilmButtons({ work, file }: { work: WorkDetails; file: MediaFile }) {
  const tools = useTools()
  const only = (item: Item) => ({ items: [item], unloaded: [] })
  return (
    <>
      {file.start_at > 0 && (
        <Link
          to={paths.watch}
          params={{ fileId: file.id }}
          search={{ t: 0 }}
          title={texts.restart}
          aria-label={texts.restart}
          className={buttonClass({}, styles.round)}
        >
          <RotateCcw size={20} aria-hidden="true" />
        </Link>
      )}
      <IconButton
        label={trackTexts.choose}
        className={styles.round}
        onClick={() => tools.ask({ ask: 'tracks', file })}
      >
        <Captions size={20} aria-hidden="true" />
      </IconButton>
      <IconButton
        label={cardTexts.watched}
        className={styles.round}
        aria-pressed={work.watched}
        onClick={() => tools.mark(only({ type: 'work', work }), { watched: !work.watched })}
      >
        <Check size={20} aria-hidden="true" />
      </IconButton>
      <IconButton
        label={cardTexts.favourite}
        className={styles.round}
        aria-pressed={file.favorite}
        onClick={() => tools.mark(only({ type: 'file', file }), { favorite: !file.favorite })}
      >
        <Heart size={20} aria-hidden="true" />
      </IconButton>
    </>
  )
}

/** What is known about the file that Play starts. */
function Tracks({ work, file }: { work: WorkDetails; file: MediaFile }) {
  const { media } = file
  const subtitles = withRole(work.files, 'subtitle').map(
    (one) => one.work?.label?.split('.')[0] ?? one.file_name,
  )
  const facts: [string, Fact[]][] = [
    [texts.facts.original, [work.original_title !== work.title && work.original_title]],
    [texts.facts.picture, [media?.resolution, media?.hdr && 'HDR']],
    [
      texts.facts.sound,
      [formatList(media?.languages.map(languageName) ?? []), texts.channels(media?.channels ?? 0)],
    ],
    [texts.facts.subtitles, [formatList([...new Set(subtitles.map(languageName))])]],
  ]
  if (!facts.some(([, values]) => values.some(Boolean))) return null
  return (
    <dl className={pageStyles.tracks}>
      {facts.map(
        ([name, values]) =>
          values.some(Boolean) && (
            <div key={name}>
              <dt>{name}</dt>
              <dd>{joinFacts(values)}</dd>
            </div>
          ),
      )}
    </dl>
  )
}
