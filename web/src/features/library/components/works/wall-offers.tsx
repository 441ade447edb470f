import { useQuery, useQueryClient } from '@tanstack/react-query'
import { Link, useNavigate } from '@tanstack/react-router'
import { Shuffle } from 'lucide-react'
import { Button } from '@/components/ui/button'
import { toastError } from '@/components/ui/toast'
import { paths } from '@/config/paths'
import type { Schemas } from '@/lib/api.gen'
import { ignoreFurtherClicks } from '@/lib/double-click'
import { lookupsQuery } from '@/lib/lookups'
import { wallTexts } from '@/lib/texts/works'
import { useWatchOnly } from '@/lib/viewer'
import { PAGE_SIZE } from '../../api/files'
import { worksFromQuery } from '../../api/works'
import { type Work, workAddress, type WorkQuery } from '../../core/work'
import styles from './wall.module.css'

/** The places of a wall; undefined = not loaded. */
type Works = (Work | undefined)[]

const anyPlace = (works: Works) => Math.floor(Math.random() * works.length)

/** Opens any work of the wall, within its filters. */
export function SurpriseButton({ query, works }: { query: WorkQuery; works: Works }) {
  const client = useQueryClient()
  const navigate = useNavigate()
  async function open() {
    const place = anyPlace(works)
    const work = works[place] ?? (await client.query(worksFromQuery(query, place, 1))).items[0]
    if (work) await navigate({ to: workAddress(work) })
  }
  return (
    <Button
      aria-label={wallTexts.surprise}
      onClickCapture={ignoreFurtherClicks}
      onClick={() => void open().catch(toastError)}
    >
      <Shuffle size={16} aria-hidden="true" />
      <span className="not-on-phones">{wallTexts.surprise}</span>
    </Button>
  )
}

/** Leads to the look-ups if most works have no poster, and this person can switch them on. */
export function PosterOffer({ me, works }: { me: Schemas['User']; works: Works }) {
  const first = works.slice(0, PAGE_SIZE)
  const bare = first.filter((work) => work?.poster_url === null)
  const needed = !useWatchOnly() && bare.length > first.length / 2
  const lookups = useQuery({ ...lookupsQuery, enabled: needed }).data
  if (!needed || lookups === undefined) return null
  const hasChosen = lookups.releases || lookups.folder_ids.length > 0
  const ownsSome = bare.some((work) => work?.play?.user_id === me.id)
  if (lookups.enabled ? hasChosen || !ownsSome : !me.admin) return null
  return (
    <Link to={paths.settings} hash="lookups" className={styles.posterOffer}>
      {wallTexts.getPosters}
    </Link>
  )
}
