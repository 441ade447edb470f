import { useQuery } from '@tanstack/react-query'
import { ArrowDownToLine, CloudOff, House, type LucideIcon, TriangleAlert } from 'lucide-react'
import { classes } from '@/lib/classes'
import { isComplete, type Keep, keepPercent, keepState } from '@/lib/keeps'
import { joinFacts } from '@/lib/language/lists'
import { isLastCopy } from '@/lib/media-file'
import { lossesQuery, lossMarkOf } from '@/lib/storage'
import { keepTexts as texts } from '@/lib/texts/keeps'
import { connectionQuery } from '../../api/connection'
import { useKeepsOf } from '../../api/keeps'
import { fileOf, firstFileOf, type Item, plays } from '../../core/item'
import { findKeep, isKept, keepableOf } from '../../core/keeps'
import { useTools } from '../tools/tools'
import styles from './card-picture.module.css'

// Only the cards of items that are kept or at home follow queries, so that other cards cost no more.

/** In ms: badges learn of an outage within this time. */
const ASK_AGAIN = 30_000

/** Says on a picture that the item is kept, or that Telegram no longer has the file that it plays. During an outage it also marks what else plays. */
export function HomeBadge({ item }: { item: Item }) {
  const file = firstFileOf(item)
  const mark = lossMarkOf(file)
  if (file && mark)
    return (
      <Badge label={mark} text={mark} icon={isLastCopy(file) ? TriangleAlert : CloudOff} gone />
    )
  if (isKept(item) ?? file?.kept) return <KeptBadge item={item} />
  if (plays(item) && isAtHome(item)) return <OutageBadge label={texts.atHome} />
  const episodes = item.type === 'series' ? item.series.at_home_episodes : 0
  return episodes > 0 && <OutageBadge label={texts.episodesAtHome(episodes)} partly />
}

function OutageBadge({ label, partly }: { label: string; partly?: boolean }) {
  const connection = useQuery({
    ...connectionQuery,
    staleTime: ASK_AGAIN,
    refetchInterval: ASK_AGAIN,
    retryOnMount: false,
  }).data
  const lost = useQuery({ ...lossesQuery, enabled: false }).data?.channel_lost
  return (
    (connection?.telegram === false || lost) && (
      <Badge label={label} text={partly ? label : undefined} />
    )
  )
}

function KeptBadge({ item }: { item: Item }) {
  const keep = useKeepOf(item)
  // One kept episode or song says nothing about the others.
  if (!keep && !isKept(item)) return null
  if (keep ? isComplete(keep) : item.type === 'folder' || isAtHome(item))
    return <Badge label={texts.kept} />
  const percent = keep && keepPercent(keep)
  return (
    <Badge
      label={[texts.fetching, percent].join(' ').trim()}
      text={percent}
      icon={ArrowDownToLine}
    />
  )
}

interface BadgeProps {
  label: string
  icon?: LucideIcon
  gone?: boolean
  text?: string
}

function Badge({ label, icon: Icon = House, gone, text }: BadgeProps) {
  return (
    <span
      role="img"
      aria-label={label}
      className={classes(styles.badge, styles.home, gone && styles.gone)}
    >
      <Icon size={15} aria-hidden="true" />
      {text && <span>{text}</span>}
    </span>
  )
}

/** What the card of a kept item says below its title: the time left, until it is complete. */
export function KeptFacts({ item, facts }: { item: Item; facts: string[] }) {
  const keep = useKeepOf(item)
  return keep === undefined || isComplete(keep) ? joinFacts(facts) : keepState(keep)
}

function useKeepOf(item: Item): Keep | undefined {
  return findKeep(useKeepsOf(useTools().me), keepableOf(item))
}

function isAtHome(item: Item): boolean {
  if (item.type === 'series') return item.series.at_home_episodes === item.series.episodes
  return fileOf(item)?.at_home === true
}
