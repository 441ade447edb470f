import { House } from 'lucide-react'
import { Menu } from '@/components/ui/menu'
import type { MenuItem } from '@/components/ui/menu-panel'
import { type Keepable, keepState } from '@/lib/keeps'
import { episodeTexts } from '@/lib/texts/episodes'
import { keepTexts as texts } from '@/lib/texts/keeps'
import { seriesTexts } from '@/lib/texts/library'
import { useKeepsOf } from '../../api/keeps'
import { findKeep } from '../../core/keeps'
import { useTools } from '../tools/tools'
import { KeepMeter } from './keep-meter'
import styles from './keeps.module.css'

interface SeriesKeepMenuProps {
  seriesKey: string
  name: string
  season?: number
}

/** Keeps the season that is shown or the whole series, or stops keeping them. */
export function SeriesKeepMenu({ seriesKey: series_key, name, season = 1 }: SeriesKeepMenuProps) {
  const tools = useTools()
  const keeps = useKeepsOf(tools.me)
  if (tools.watchOnly) return null

  function itemFor(wanted: Keepable, labels: typeof texts.allSeasons, name: string): MenuItem {
    const keep = findKeep(keeps, wanted)
    return keep
      ? { label: labels.stop, onSelect: () => tools.stopKeeping(keep) }
      : { label: labels.keep, onSelect: () => tools.keep(wanted, name) }
  }

  const seasonName = `${name} · ${episodeTexts.season(season)}`
  const items = [
    // Specials are kept only with the whole series.
    ...(season > 0 ? [itemFor({ series_key, season }, texts.season(season), seasonName)] : []),
    itemFor({ series_key }, texts.allSeasons, name),
  ]
  return (
    <Menu look="quiet" label={texts.keep} items={items}>
      <House size={18} aria-hidden="true" />
      <span>{texts.keep}</span>
    </Menu>
  )
}

/** The progress of the person's keeps of a series. */
export function SeriesKeeps({ seriesKey }: { seriesKey: string }) {
  return useKeepsOf(useTools().me)
    .filter((keep) => keep.series_key === seriesKey)
    .map((keep) => (
      <div key={keep.id} className={styles.state}>
        {keep.season === null ? seriesTexts.open : episodeTexts.season(keep.season)}
        {` · ${keepState(keep)}`}
        <KeepMeter keep={keep} />
      </div>
    ))
}
