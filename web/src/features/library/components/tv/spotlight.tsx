import { useQuery } from '@tanstack/react-query'
import { useEffect, useState } from 'react'
import { titleInWork } from '@/lib/episodes'
import { joinFacts } from '@/lib/language/lists'
import { workTexts } from '@/lib/texts/works'
import { useDebounced } from '@/lib/use-debounced'
import { workQuery } from '../../api/works'
import type { Entry } from '../../core/item'
import { factsOf, leftOf } from '../cards/card-facts'
import { useTools } from '../tools/tools'
import { WorkFacts } from '../works/banner'
import { Backdrop, REST } from './backdrop'
import styles from './spotlight.module.css'

/** Shows the work of a work's page, or else the focused card, behind the screen. */
export function Spotlight({ withText }: { withText: boolean }) {
  const { cards } = useTools()
  const [entry, setEntry] = useState<Entry>()
  const [onItsPage, setOnItsPage] = useState(false)
  useEffect(() => {
    const find = (selector: string) => document.querySelector(`main ${selector}`)
    function look() {
      const banner = find('[data-work-banner]')
      const card = (find('[data-active]') ?? find('[data-card]'))?.closest('li')
      const inList = find('li:focus-within [data-entry-picture]') ?? find('[data-entry-picture]')
      const subject = banner ?? card ?? inList
      // The last picture stays while the next screen is loading.
      if (!subject && document.querySelector('main[aria-busy=true]')) return
      setEntry(subject ? cards.get(subject) : undefined)
      setOnItsPage(banner !== null)
    }
    const observer = new MutationObserver(look)
    const attributeFilter = ['data-active', 'aria-busy']
    observer.observe(document.body, { subtree: true, childList: true, attributeFilter })
    document.addEventListener('focusin', look)
    look()
    return () => {
      observer.disconnect()
      document.removeEventListener('focusin', look)
    }
  }, [cards])

  return (
    <>
      <Backdrop item={entry?.item} dimmed={!withText && !onItsPage} />
      {withText && entry && <About entry={entry} />}
    </>
  )
}

/** The title, the facts and the plot. The height is fixed, so that the rows below never move. */
function About({ entry: { item, title } }: { entry: Entry }) {
  const file = item.type === 'file' ? item.file : undefined
  const listed = item.type === 'work' ? item.work : undefined
  const known = listed ?? file?.work
  const video = known?.kind === 'album' ? undefined : known
  const id = video?.id ?? 0
  const rested = useDebounced(id, REST) === id
  const details = useQuery({ ...workQuery(id), enabled: rested && id !== 0 }).data
  const episode = video?.kind === 'series' ? file : undefined
  const work = video && !episode ? (listed ?? details) : undefined
  const facts = episode ? [titleInWork(episode), leftOf(episode)] : video ? [] : factsOf(item)
  const name = video?.title ?? title
  return (
    <section className={styles.about} aria-label={workTexts.focused}>
      <p className={styles.title} data-long={name.length > 32 || undefined} dir="auto">
        {name}
      </p>
      {work ? <WorkFacts work={work} /> : <p>{joinFacts(facts)}</p>}
      <p className={styles.plot} dir="auto" data-clamped>
        {episode?.plot ?? details?.plot}
      </p>
    </section>
  )
}
