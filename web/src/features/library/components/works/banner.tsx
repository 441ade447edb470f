import { Link } from '@tanstack/react-router'
import { Play, Star } from 'lucide-react'
import { type ComponentProps, Fragment, type ReactNode } from 'react'
import { buttonClass } from '@/components/ui/button'
import { Poster } from '@/components/ui/poster'
import { paths } from '@/config/paths'
import { classes } from '@/lib/classes'
import { codeOf } from '@/lib/episodes'
import { isolate } from '@/lib/language/isolate'
import { joinFacts } from '@/lib/language/lists'
import { formatNumber } from '@/lib/language/numbers'
import { useTvLayout } from '@/lib/preferences'
import { lossMarkOf } from '@/lib/storage'
import { cardTexts, seriesTexts } from '@/lib/texts/library'
import { workTexts as texts } from '@/lib/texts/works'
import { workEntry } from '../../core/item'
import { lengthOf, type Work } from '../../core/work'
import { WorkPoster } from '../cards/work-poster'
import { useTools } from '../tools/tools'
import tvStyles from './tv-banner.module.css'
import { WorkTitle } from './work-title'
import styles from './banner.module.css'

/** A dark panel with the backdrop of a work. Without one, it has the colours of another picture. */
export function Banner({
  work,
  className,
  children,
  ...rest
}: { work: Work } & ComponentProps<'section'>) {
  return (
    <section {...rest} className={classes(styles.banner, className)} data-cinema>
      <div className={styles.backdrop} data-blurred={work.backdrop_url === null || undefined}>
        <Poster
          src={work.backdrop_url ?? work.poster_url ?? work.thumbnail_url}
          placeholder={null}
          seed={work.id}
          icon={null}
          sizes="100vw"
        />
      </div>
      {children}
    </section>
  )
}

interface PosterBannerProps {
  work: Work
  /** Stands below the title. */
  children: ReactNode
}

/** The top of a work's page: the backdrop with the poster or the cover, and the title. */
export function PosterBanner({ work, children }: PosterBannerProps) {
  const { cards } = useTools()
  const tv = useTvLayout()
  const poster = (
    <div className={styles.poster}>
      <div>
        <WorkPoster work={work} />
      </div>
    </div>
  )
  const about = (
    <div className={styles.about}>
      <WorkTitle work={work} heading="h1" />
      {children}
    </div>
  )
  if (!tv)
    return (
      <Banner work={work} className={work.kind === 'album' ? styles.album : undefined}>
        {poster}
        {about}
      </Banner>
    )

  // Spotlight finds this element, and draws its backdrop over the whole screen.
  const withPoster = work.kind === 'album' || work.backdrop_url === null
  return (
    <section
      ref={(element) => {
        if (element) cards.set(element, workEntry(work))
      }}
      className={classes(tvStyles.banner, withPoster && tvStyles.withPoster)}
      data-work-banner={work.kind}
    >
      {withPoster && poster}
      {about}
    </section>
  )
}

interface WorkFactsProps {
  work: Work
  /** Each genre leads to its works. */
  linked?: boolean
  /** Lets a parent set the age. */
  onAge?: () => void
}

/** The line below the title: age, audience rating, year, length and genres. */
export function WorkFacts({ work, linked, onAge }: WorkFactsProps) {
  const { kind, year, seasons, episodes, watched_episodes, min_age, genres } = work
  const size =
    kind === 'film'
      ? [lengthOf(work.duration)]
      : [
          seasons > 1 && cardTexts.seasons(seasons),
          cardTexts.episodes(episodes),
          watched_episodes > 0 && seriesTexts.watched(watched_episodes),
        ]
  const facts = joinFacts([lossMarkOf(work.play), year, ...size])
  const rating = work.audience_rating ? formatNumber(work.audience_rating, 1) : undefined
  const wall = kind === 'film' ? paths.films : paths.series
  return (
    <p className={styles.facts}>
      {onAge && (
        <button
          type="button"
          className={styles.age}
          aria-label={min_age === null ? undefined : texts.changeAge(min_age)}
          onClick={onAge}
        >
          {min_age === null ? texts.setAge : texts.age(min_age)}
        </button>
      )}
      {!onAge && min_age !== null && (
        <span role="img" aria-label={texts.spokenAge(min_age)} className={styles.age}>
          {texts.age(min_age)}
        </span>
      )}
      {rating && (
        <span role="img" aria-label={texts.audience(rating)} className={styles.rating}>
          <Star size="0.9em" fill="currentColor" aria-hidden="true" />
          {rating}
        </span>
      )}
      {facts}
      {genres.slice(0, linked ? 5 : 3).map((genre, i) => (
        <Fragment key={genre}>
          {i > 0 ? ', ' : facts && ' · '}
          {linked ? (
            <Link to={wall} search={{ genre }} dir="auto">
              {genre}
            </Link>
          ) : (
            isolate(genre)
          )}
        </Fragment>
      ))}
    </p>
  )
}

/** Starts or resumes a film, or the episode whose turn it is. */
export function PlayLink({ work: { play, kind }, first }: { work: Work; first?: boolean }) {
  if (play === null) return null
  const [plain, withEpisode] =
    play.start_at > 0 ? [texts.resume, texts.resumeEpisode] : [texts.play, texts.playEpisode]
  const episode = kind === 'series' && codeOf(play)
  return (
    <Link
      to={paths.watch}
      params={{ fileId: play.id }}
      className={buttonClass({ look: 'primary' }, styles.play)}
      data-first-focus={first}
    >
      <Play size={18} fill="currentColor" aria-hidden="true" />
      <span>{episode ? withEpisode(episode) : plain}</span>
    </Link>
  )
}
