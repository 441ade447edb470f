import { useQuery } from '@tanstack/react-query'
import { Check } from 'lucide-react'
import { useState } from 'react'
import { Answered } from '@/components/ui/answered'
import { Choice } from '@/components/ui/choice'
import { KindIcon } from '@/components/ui/kind-icon'
import { Meter } from '@/components/ui/meter'
import { Poster } from '@/components/ui/poster'
import { seasonOf, titleInWork } from '@/lib/episodes'
import { focusAndShow } from '@/lib/focus'
import { formatTime } from '@/lib/format'
import { type MediaFile, watchedPart } from '@/lib/media-file'
import { episodeTexts } from '@/lib/texts/episodes'
import { keyTexts, playerTexts as texts } from '@/lib/texts/player'
import { episodesQuery } from '../api/file'
import { player } from '../engine/player'
import styles from './episodes-panel.module.css'
import { Panel } from './panels'

/** The episodes of the season that plays, and the way to the other seasons. */
export function EpisodesPanel({ file, onClose }: { file: MediaFile; onClose: () => void }) {
  const query = useQuery(episodesQuery(file))
  const [season, setSeason] = useState(seasonOf(file))
  const seasons = [...new Set(query.data?.map(seasonOf))]
  return (
    <Panel title={keyTexts.episodes} onClose={onClose}>
      {seasons.length > 1 && (
        <div>
          <Choice
            label={episodeTexts.seasons}
            options={seasons.map((value) => ({ value, text: episodeTexts.season(value) }))}
            value={season}
            onChange={setSeason}
          />
        </div>
      )}
      <Answered query={query}>
        {(episodes) => (
          <ul className={styles.list}>
            {episodes
              .filter((one) => seasonOf(one) === season)
              .map((one) => (
                <Row key={one.id} file={one} playing={one.id === file.id} onClose={onClose} />
              ))}
          </ul>
        )}
      </Answered>
    </Panel>
  )
}

function takeFocus(row: HTMLElement | null): void {
  if (row) focusAndShow(row)
}

function Row(props: { file: MediaFile; playing: boolean; onClose: () => void }) {
  const { file, playing, onClose } = props
  return (
    <li>
      <button
        type="button"
        ref={playing ? takeFocus : undefined}
        aria-current={playing}
        onClick={() => {
          onClose()
          if (!playing) player.playEpisode(file)
        }}
      >
        <div className={styles.picture}>
          <Poster
            src={file.picture_url ?? file.thumbnail_url}
            placeholder={file.placeholder}
            seed={file.id}
            icon={<KindIcon kind="video" size={20} />}
            sizes="160px"
          />
        </div>
        <div className={styles.name}>
          <bdi>{titleInWork(file)}</bdi>
          <p>{playing ? texts.nowPlaying : file.duration !== null && formatTime(file.duration)}</p>
          {file.start_at > 0 && (
            <Meter dir="ltr" label={texts.watched} part={watchedPart(file) ?? 0} />
          )}
        </div>
        {file.completed && <Check size={18} role="img" aria-label={texts.watched} />}
      </button>
    </li>
  )
}
