import { Ellipsis, Heart, PencilLine } from 'lucide-react'
import { IconButton } from '@/components/ui/button'
import { Menu } from '@/components/ui/menu'
import { cardTexts } from '@/lib/texts/library'
import { correctionTexts as texts } from '@/lib/texts/works'
import { fileEntry, workEntry } from '../../core/item'
import { MAIN_ROLES, withRole, type WorkDetails } from '../../core/work'
import { useTools } from '../tools/tools'
import styles from './works.module.css'

/** The commands for a series, or for the file of a film that Play starts. */
export function WorkMenu({ work }: { work: WorkDetails }) {
  const tools = useTools()
  const entry = work.kind === 'film' && work.play ? fileEntry(work.play) : workEntry(work)
  return (
    <IconButton
      label={cardTexts.actions(work.title)}
      className={styles.round}
      aria-haspopup="menu"
      onClick={({ currentTarget: anchor }) =>
        tools.menu.set(
          tools.menu.get()?.anchor === anchor
            ? undefined
            : { situation: tools.situationAt(entry), anchor },
        )
      }
    >
      <Ellipsis size={20} aria-hidden="true" />
    </IconButton>
  )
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

/** What the owner of a work can correct. */
export function CorrectMenu({ work }: { work: WorkDetails }) {
  const tools = useTools()
  const files = withRole(work.files, ...MAIN_ROLES, 'extra')
  return (
    <Menu
      label={texts.correct}
      className={styles.round}
      items={[
        {
          label: texts.regroup,
          onSelect: () => tools.ask({ ask: 'regroup', files, shown: work.id }),
        },
        { label: texts.age, onSelect: () => tools.ask({ ask: 'age', work }) },
      ]}
    >
      <PencilLine size={20} aria-hidden="true" />
    </Menu>
  )
}
