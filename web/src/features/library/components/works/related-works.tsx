import { useQuery } from '@tanstack/react-query'
import { paths } from '@/config/paths'
import { workTexts as texts } from '@/lib/texts/works'
import { collectionQuery, newWorksQuery, similarWorksQuery } from '../../api/works'
import { ROW_LENGTH } from '../../core/home-rows'
import { workEntry } from '../../core/item'
import type { Work, WorkDetails } from '../../core/work'
import { CardRow } from '../cards/card-row'

/** The collection of a work, and similar works. A film without similar ones gets the newest films. */
export function RelatedWorks({ work }: { work: WorkDetails }) {
  const { id, kind, collection, people, genres } = work
  const collected = useQuery(collectionQuery(collection?.id))
  const members = collected.data ?? []
  const others = (works: Work[] = []) =>
    works
      .filter((one) => ![work, ...members].some((shown) => shown.id === one.id))
      .slice(0, ROW_LENGTH)
      .map(workEntry)

  const comparable = people.length + genres.length > 0
  const ranked = useQuery({ ...similarWorksQuery(id), enabled: comparable })
  const similar = others(ranked.data)
  const showNewest = kind === 'film' && !ranked.isLoading && similar.length === 0
  const newest = useQuery({ ...newWorksQuery('film'), enabled: showNewest })
  if (collected.isLoading) return null
  return (
    <>
      {collection && members.length > 1 && (
        <CardRow title={collection.name} entries={members.map(workEntry)} listId={collection.id} />
      )}
      <CardRow title={texts.similar} entries={similar} />
      {showNewest && <CardRow title={texts.more} entries={others(newest.data)} all={paths.films} />}
    </>
  )
}
