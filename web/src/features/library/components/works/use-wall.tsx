import { useQuery, useQueryClient } from '@tanstack/react-query'
import { ALargeSmall } from 'lucide-react'
import { useMemo, useState } from 'react'
import { Button } from '@/components/ui/button'
import { wallTexts } from '@/lib/texts/works'
import { fold } from '@/lib/words'
import { worksFromQuery, worksQuery } from '../../api/works'
import { type Entry, workEntry } from '../../core/item'
import type { Work, WorkQuery } from '../../core/work'
import { usePlaces } from '../lists/use-places'

/** A wall with more works than this has a bar of letters. */
const SHORT_WALL = 60

/** A list of works. `list` has the properties for a ListPage, and `jumpButton` is for its header. */
export function useWall(wanted: WorkQuery, entryOf: (work: Work) => Entry = workEntry) {
  const client = useQueryClient()
  const first = useQuery(worksQuery(wanted))
  const { data, dataUpdatedAt } = first
  const pageAt = (offset: number) => worksFromQuery(wanted, offset)
  const {
    items: works,
    source,
    onPlaces,
  } = usePlaces(data?.works, dataUpdatedAt, data?.total, pageAt)
  const sections = data?.sections ?? []
  const leading = useMemo(() => works.map((work) => work && entryOf(work)), [works, entryOf])
  const [choosing, setChoosing] = useState(false)
  const long =
    works.length > SHORT_WALL && (sections.length > 1 || sections[0]?.parts !== undefined)
  const { sort = 'title' } = wanted

  /** Reads the works from the part on in which such a title would stand. */
  async function findUnloaded(start: string) {
    const section = sections.find(({ label }) => fold(label) === start.charAt(0))
    if (section === undefined || (sort !== 'title' && !wanted.group)) return undefined
    const before = section.parts?.filter(
      ({ label }) => label.localeCompare(start, 'en', { numeric: true, sensitivity: 'base' }) < 0,
    )
    const { offset } = before?.pop() ?? section
    const page = await client.query(pageAt(offset))
    const found = page.items.findIndex((work) =>
      fold(entryOf(work).title)
        .replace(/^(the|an?) /, '')
        .startsWith(start),
    )
    return found < 0 ? undefined : offset + found
  }

  return {
    total: data && works.length,
    works,
    jumpButton: long && (
      <Button aria-label={wallTexts.jump} aria-haspopup="dialog" onClick={() => setChoosing(true)}>
        <ALargeSmall size={16} aria-hidden="true" />
        <span className="not-on-phones">{wallTexts.jump}</span>
      </Button>
    ),
    list: {
      sources: [first, source],
      onPlaces,
      leading,
      findUnloaded,
      part: JSON.stringify(wanted),
      bar: long ? { sections, sort, choosing, setChoosing } : undefined,
    },
  }
}
