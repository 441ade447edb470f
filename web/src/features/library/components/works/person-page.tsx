import { Clapperboard } from 'lucide-react'
import { Notice } from '@/components/ui/notice'
import { PageHeader } from '@/components/ui/page'
import { workTexts as texts } from '@/lib/texts/works'
import { GonePage } from '../lists/empty'
import { ListPage } from '../lists/list-page'
import { useView } from '../lists/use-view'
import { useWall } from './use-wall'

/** The films and series of an actor or a director. */
export function PersonPage() {
  const { name } = useView().view
  return name ? <WorksOf name={name} /> : <GonePage title={texts.gone} hint={texts.goneHint} />
}

function WorksOf({ name }: { name: string }) {
  const { list, total } = useWall({ person: name })
  return (
    <ListPage
      {...list}
      name={name}
      shape="poster"
      empty={<Notice icon={<Clapperboard size={30} />} title={texts.noTitles} />}
      header={() => <PageHeader title={name} below={total ? texts.titles(total) : ''} />}
    />
  )
}
