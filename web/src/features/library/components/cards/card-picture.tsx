import { Check, Folder as FolderIcon, Heart, Tv, Users } from 'lucide-react'
import { KindIcon } from '@/components/ui/kind-icon'
import { Poster } from '@/components/ui/poster'
import { classes } from '@/lib/classes'
import { formatTime, spokenTime } from '@/lib/format'
import { joinFacts } from '@/lib/language/lists'
import { coverOf, type Folder, type MediaFile, watchedPart } from '@/lib/media-file'
import { cardTexts } from '@/lib/texts/library'
import type { Item } from '../../core/item'
import { trackFactsOf } from './card-facts'
import styles from './card-picture.module.css'
import card from './card.module.css'
import { HomeBadge } from './home-badge'
import { WorkPoster } from './work-poster'

interface CardPictureProps {
  item: Item
  /** The picture is in a row of a list. */
  small?: boolean
  /** It does not show the length of a file. */
  plain?: boolean
  /** Stands in the place of a file's tracks. */
  label?: string
}

/** The picture of a card with its marks. */
export function CardPicture({ item, small = false, plain = false, label }: CardPictureProps) {
  if (item.type === 'work') {
    const { work } = item
    const film = work.kind === 'film' ? work.play : null
    const part = film ? watchedPart(film) : work.watched_episodes / (work.episodes || 1)
    return (
      <div className={card.frame} data-round={item.artist}>
        <WorkPoster work={work} />
        <HomeBadge item={item} />
        {work.kind === 'album' ? (
          <Marks favourite={!item.artist && work.favorite} />
        ) : (
          <Marks
            watched={work.watched && !film?.start_at ? 1 : part}
            completed={work.watched}
            favourite={work.favorite ?? film?.favorite}
          />
        )}
      </div>
    )
  }
  if (item.type === 'folder') {
    const Icon = item.folder.shared ? Users : FolderIcon
    return (
      <div className={card.frame}>
        {item.film ? (
          <Poster
            src={item.film.backdrop_url ?? item.film.thumbnail_url ?? item.film.poster_url}
            placeholder={null}
            seed={item.film.id}
            icon={<KindIcon kind="video" size={34} />}
            sizes="320px"
          />
        ) : (
          <Mosaic folder={item.folder} small={small} />
        )}
        <span className={classes(styles.badge, styles.kind)}>
          <Icon size={15} aria-hidden="true" />
        </span>
        <HomeBadge item={item} />
        {item.film?.play && (
          <Marks
            watched={watchedPart(item.film.play)}
            completed={item.film.watched}
            favourite={item.film.play.favorite}
          />
        )}
      </div>
    )
  }
  if (item.type === 'series') {
    const { cover, watched, episodes } = item.series
    return (
      <div className={card.frame}>
        <FilePoster file={cover} small={small} />
        <span className={classes(styles.badge, styles.kind)}>
          <Tv size={15} aria-hidden="true" />
        </span>
        <HomeBadge item={item} />
        <Marks watched={watched / episodes} favourite={item.series.favorite} />
      </div>
    )
  }
  const { file } = item
  const tracks = small ? '' : (label ?? joinFacts(trackFactsOf(file)))
  return (
    <div className={card.frame}>
      <FilePoster file={file} small={small} />
      {tracks && <span className={classes(styles.badge, styles.tracks)}>{tracks}</span>}
      {file.duration !== null && !small && !plain && (
        <span className={styles.badge}>
          <span aria-hidden="true">{formatTime(file.duration)}</span>
          <span className="visually-hidden">{spokenTime(file.duration)}</span>
        </span>
      )}
      <HomeBadge item={item} />
      <Marks watched={watchedPart(file)} completed={file.completed} favourite={file.favorite} />
    </div>
  )
}

export function FilePoster({ file, small = false }: { file: MediaFile; small?: boolean }) {
  return (
    <Poster
      src={file.picture_url ?? coverOf(file) ?? file.work?.backdrop_url ?? null}
      placeholder={file.placeholder}
      seed={file.id}
      icon={<KindIcon kind={file.file_type} size={small ? 20 : 34} />}
      sizes={small ? '160px' : '(max-width: 640px) 45vw, 320px'}
    />
  )
}

function Mosaic({ folder, small }: { folder: Folder; small: boolean }) {
  const pictured = folder.preview_files.filter((file) => file.thumbnail_url !== null)
  const shown = pictured.slice(0, small ? 1 : 4)
  if (shown.length === 0) {
    const icon = <FolderIcon size={small ? 20 : 36} strokeWidth={1.5} aria-hidden="true" />
    return <Poster src={null} placeholder={null} seed={folder.id} icon={icon} sizes="320px" />
  }
  return (
    <div className={styles.mosaic} data-count={shown.length}>
      {shown.map((file) => (
        <FilePoster key={file.id} file={file} small={small || shown.length > 2} />
      ))}
    </div>
  )
}

interface MarksProps {
  /** From 0 to 1. */
  watched?: number
  /** In a second viewing, the card has both the mark and a bar. */
  completed?: boolean
  favourite?: boolean
}

function Marks({ watched = 0, completed = watched === 1, favourite }: MarksProps) {
  if (watched === 0 && !favourite) return null
  const percent = Math.round(watched * 100)
  return (
    <>
      <span className={styles.marks}>
        {favourite && (
          <span role="img" aria-label={cardTexts.favourite}>
            <Heart size={14} fill="currentColor" aria-hidden="true" />
          </span>
        )}
        {completed && (
          <span role="img" aria-label={cardTexts.watched}>
            <Check size={14} strokeWidth={3} aria-hidden="true" />
          </span>
        )}
      </span>
      {watched > 0 && watched < 1 && (
        <div
          role="progressbar"
          aria-label={cardTexts.watched}
          aria-valuenow={percent}
          className={styles.progress}
        >
          <span style={{ width: `${percent}%` }} />
        </div>
      )}
    </>
  )
}
