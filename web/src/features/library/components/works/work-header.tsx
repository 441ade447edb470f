import { type ReactNode, useState } from 'react'
import { createPortal } from 'react-dom'
import { Button } from '@/components/ui/button'
import { Dialog } from '@/components/ui/dialog'
import { Buttons } from '@/components/ui/page'
import { ignoreFurtherClicks } from '@/lib/double-click'
import { useProfiles } from '@/lib/profiles'
import { commonTexts } from '@/lib/texts/common'
import { workTexts as texts } from '@/lib/texts/works'
import { usePrepared } from '../../api/prepare'
import type { WorkDetails } from '../../core/work'
import { useTools } from '../tools/tools'
import { PlayLink, PosterBanner, WorkFacts } from './banner'
import { WorkMenu } from './work-menu'
import { WorkSource } from './work-source'
import styles from './work-text.module.css'

/** A plot with more characters is shortened, so that Play stays on the first screen. */
const LONGEST_PLOT = 320

interface WorkHeaderProps {
  work: WorkDetails
  /** The buttons after Play. */
  buttons: ReactNode
  /** Stands above the buttons. */
  children?: ReactNode
}

/** The top of the page of a film or a series. */
export function WorkHeader({ work, buttons, children }: WorkHeaderProps) {
  const { title, plot, notes } = work
  const tools = useTools()
  const canChange = work.can_change && !tools.watchOnly
  const hasChild = useProfiles().some(({ child }) => child)
  usePrepared(work.play)
  return (
    <>
      <PosterBanner work={work}>
        <WorkFacts
          linked
          work={work}
          onAge={canChange && hasChild ? () => tools.ask({ ask: 'age', work }) : undefined}
        />
        {work.tagline && (
          <p className={styles.tagline} dir="auto">
            {work.tagline}
          </p>
        )}
        {plot && <Plot title={title} plot={plot} />}
        {children}
        <Buttons onClickCapture={ignoreFurtherClicks}>
          <PlayLink work={work} first />
          {buttons}
          <WorkMenu work={work} />
        </Buttons>
        <WorkSource work={work} />
      </PosterBanner>
      {notes.length > 0 && (
        <ul aria-label={texts.notes} className={styles.notes}>
          {notes.map((note) => (
            <li key={note}>{note}</li>
          ))}
        </ul>
      )}
    </>
  )
}

function Plot({ title, plot }: { title: string; plot: string }) {
  const [open, setOpen] = useState(false)
  const long = plot.length > LONGEST_PLOT
  const close = () => setOpen(false)
  return (
    <>
      <p className={styles.plot} dir="auto">
        {long ? `${plot.slice(0, LONGEST_PLOT).replace(/\s+\S{0,30}$/, '')}… ` : plot}
        {long && (
          <button type="button" className={styles.link} onClick={() => setOpen(true)}>
            {texts.readMore}
          </button>
        )}
      </p>
      {/* The banner is dark in each theme. */}
      {open &&
        createPortal(
          <Dialog
            wide
            title={title}
            onClose={close}
            actions={<Button onClick={close}>{commonTexts.close}</Button>}
          >
            <p className={styles.wholePlot} dir="auto">
              {plot}
            </p>
          </Dialog>,
          document.body,
        )}
    </>
  )
}
