import { useQuery } from '@tanstack/react-query'
import { ArrowDownUp, Clapperboard, ListFilter, Tv } from 'lucide-react'
import { Button } from '@/components/ui/button'
import { optionsOf } from '@/components/ui/choice'
import { Menu } from '@/components/ui/menu'
import { Notice } from '@/components/ui/notice'
import { PageHeader } from '@/components/ui/page'
import type { Schemas } from '@/lib/api.gen'
import { screenNames } from '@/lib/texts/common'
import { listTexts } from '@/lib/texts/library'
import { wallTexts } from '@/lib/texts/works'
import { workFiltersQuery } from '../../api/works'
import { isFiltered, noFilters, type View } from '../../core/view'
import { spansOf, wallQueryOf, wallSortOf } from '../../core/work'
import { HowToAdd } from '../lists/empty'
import { ListPage } from '../lists/list-page'
import { useView } from '../lists/use-view'
import { useWall } from './use-wall'
import { PosterOffer, SurpriseButton } from './wall-offers'
import styles from './wall.module.css'

type Kind = 'film' | 'series'

/** The posters of all films or of all series. */
export function WallPage({ kind, me }: { kind: Kind; me?: Schemas['User'] }) {
  const { view, changeView } = useView()
  const query = wallQueryOf(kind, view)
  const { list, total, works, jumpButton } = useWall(query)
  const texts = wallTexts[kind]
  const name = kind === 'film' ? screenNames.films : screenNames.series
  const Icon = kind === 'film' ? Clapperboard : Tv
  const filtered = isFiltered(view)
  return (
    <ListPage
      {...list}
      name={name}
      shape="poster"
      empty={
        filtered ? (
          <Notice
            icon={<ListFilter size={30} />}
            title={texts.noMatch}
            actions={
              <Button onClick={() => changeView(noFilters)}>{listTexts.clearFilters}</Button>
            }
          />
        ) : (
          <Notice icon={<Icon size={30} />} title={texts.none}>
            <HowToAdd text={texts.noneHint} />
          </Notice>
        )
      }
      header={() => (
        <PageHeader
          oneLine
          title={name}
          below={
            <>
              {total ? texts.count(total) : ''}
              {me && <PosterOffer {...{ me, works }} />}
            </>
          }
        >
          {(filtered || total !== 0) && (
            <>
              {jumpButton}
              <WallButtons kind={kind} />
              {works.length > 1 && <SurpriseButton {...{ query, works }} />}
            </>
          )}
        </PageHeader>
      )}
    />
  )
}

const spanName = (from: number, to?: number) =>
  from === to ? String(from) : wallTexts.decade(from)

function WallButtons({ kind }: { kind: Kind }) {
  const { view, changeView } = useView()
  const { genres = [], years = [] } = useQuery(workFiltersQuery(kind)).data ?? {}
  const sort = wallSortOf(view)
  const unwatched = view.watched === 'no'
  return (
    <>
      <Filter
        name={wallTexts.genre}
        chosen={view.genre}
        any={[wallTexts.anyGenre, { genre: undefined }]}
        options={genres.map((genre) => [genre, { genre }])}
      />
      <Filter
        name={wallTexts.years}
        chosen={view.from === undefined ? undefined : spanName(view.from, view.to)}
        any={[wallTexts.anyYear, { from: undefined, to: undefined }]}
        options={spansOf(years).map((span) => [spanName(span.from, span.to), span])}
      />
      <Button
        look={unwatched ? 'chosen' : 'quiet'}
        aria-pressed={unwatched}
        onClick={() => changeView({ watched: unwatched ? undefined : 'no' })}
      >
        {wallTexts.unwatched}
      </Button>
      <Menu
        className={styles.filter}
        look="quiet"
        label={listTexts.sort(wallTexts.sorts[sort])}
        items={optionsOf(wallTexts.sorts).map(({ value, text }) => ({
          label: text,
          checked: value === sort,
          onSelect: () => changeView({ sort: value }),
        }))}
      >
        <ArrowDownUp size={16} aria-hidden="true" />
        <span className="not-on-phones">{wallTexts.sorts[sort]}</span>
      </Menu>
    </>
  )
}

type Option = [label: string, change: View]

interface FilterProps {
  name: string
  /** The label of the chosen option. */
  chosen?: string
  any: Option
  options: Option[]
}

function Filter({ name, chosen, any, options }: FilterProps) {
  const { changeView } = useView()
  if (options.length === 0 && chosen === undefined) return null
  return (
    <Menu
      className={styles.filter}
      look={chosen ? 'chosen' : 'quiet'}
      label={chosen ? listTexts.chosen(name, chosen) : name}
      items={[any, ...options].map(([label, change]) => ({
        label,
        checked: label === (chosen ?? any[0]),
        onSelect: () => changeView(change),
      }))}
    >
      <bdi>{chosen ?? name}</bdi>
    </Menu>
  )
}
