import { Heart } from 'lucide-react'
import { IconButton } from '@/components/ui/button'
import { cardTexts } from '@/lib/texts/library'
import { workEntry } from '../../core/item'
import type { WorkDetails } from '../../core/work'
import { ActionsButton } from '../tools/actions-button'
import { useTools } from '../tools/tools'
import styles from './banner.module.css'

export function WorkMenu({ work }: { work: WorkDetails }) {
  return <ActionsButton entry={workEntry(work)} shown={work.id} className={styles.round} />
}

/** The heart of a series or an album. */
export function FavouriteButton({ work }: { work: WorkDetails }) {
  const tools = useTools()
  const target = { items: [workEntry(work).item], unloaded: [] }
  return (
    <IconButton
      label={cardTexts.favourite}
      className={styles.round}
      aria-pressed={work.favorite === true}
      onClick={() => tools.mark(target, { favorite: !work.favorite })}
    >
      <Heart size={20} aria-hidden="true" />
    </IconButton>
  )
}
