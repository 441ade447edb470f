import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query'
import { useNavigate } from '@tanstack/react-router'
import { CloudOff, FastForward, Link2, type LucideIcon, ServerOff } from 'lucide-react'
import { Answered } from '@/components/ui/answered'
import { Button } from '@/components/ui/button'
import { Buttons } from '@/components/ui/page'
import { Group } from '@/components/ui/rows'
import { toastError } from '@/components/ui/toast'
import { paths } from '@/config/paths'
import { call } from '@/lib/http'
import { tourTexts as texts } from '@/lib/texts/admin/tour'
import { goToNode } from '../api/node-choice'
import { type Step, type Tour, tourQuery, useStep } from '../api/tour'
import { plan } from '../core/plan'
import styles from './tour.module.css'

/** The four things that the tour offers on Home. */
export function TourCards() {
  return <Answered query={useQuery(tourQuery)}>{(tour) => <Cards tour={tour} />}</Answered>
}

interface Card {
  icon: LucideIcon
  words: { title: string; text: string; begin: string; undo: string }
  begin: () => Promise<unknown>
  undo?: () => Promise<unknown>
}

function Cards({ tour }: { tour: Tour }) {
  const cards = useCards(tour)
  const action = useMutation({ mutationFn: (run: Card['begin']) => run(), onError: toastError })
  // A disabled button would lose the focus.
  const button = (text: string, run: Card['begin'], look?: 'primary') => (
    <Button
      look={look}
      aria-disabled={action.isPending}
      onClick={() => action.isPending || action.mutate(run)}
    >
      {text}
    </Button>
  )
  return (
    <Group title={texts.title} hint={texts.simulated(tour.line)}>
      <ul className={styles.cards} aria-busy={action.isPending}>
        {cards.map(({ icon: Icon, words, begin, undo }) => (
          <li key={words.title}>
            <h3>
              <Icon size={20} aria-hidden="true" />
              <span>{words.title}</span>
            </h3>
            <p>{words.text}</p>
            <Buttons>
              {button(words.begin, begin, 'primary')}
              {undo && button(words.undo, undo)}
            </Buttons>
          </li>
        ))}
      </ul>
      <p role="status" className={styles.busy}>
        {action.isPending && texts.busy}
      </p>
    </Group>
  )
}

function useCards({ film, kept_film, follower, cut_off, channel_folder }: Tour): Card[] {
  const client = useQueryClient()
  const navigate = useNavigate()
  const step = useStep()
  const progress = useQuery({
    queryKey: ['tour', film],
    queryFn: ({ signal }) => call('GET /api/files/{id}', { path: { id: film }, signal }),
    gcTime: 0,
  })
  const watch = (fileId: number, t?: number) =>
    navigate({ to: paths.watch, params: { fileId }, search: { t } })
  const undoing = (needed: boolean, name: Step) => (needed ? () => step(name) : undefined)
  const forgetPlace = async () => {
    await call('DELETE /api/files/{id}/progress', { path: { id: film } })
    await progress.refetch()
  }
  return [
    {
      icon: FastForward,
      words: texts.seek,
      begin: async () => {
        await step('prepare-seek')
        plan.set('seek')
        await watch(film, 0)
      },
      undo: progress.data?.last_pos ? forgetPlace : undefined,
    },
    {
      icon: ServerOff,
      words: texts.follower(follower.name),
      begin: async () => {
        await step('prepare-follower')
        await goToNode(client, follower.url)
        plan.set('follower')
        await watch(film, 0)
      },
      undo: undoing(follower.stopped, 'start-follower'),
    },
    {
      icon: CloudOff,
      words: texts.telegram,
      begin: () => step('cut-telegram').then(() => watch(kept_film, 0)),
      undo: undoing(cut_off, 'connect-telegram'),
    },
    {
      icon: Link2,
      words: texts.channel,
      begin: async () => {
        const folderId = (await step('attach-channel')).channel_folder
        await navigate({ to: paths.folder, params: { folderId } })
      },
      undo: undoing(channel_folder !== 0, 'detach-channel'),
    },
  ]
}
