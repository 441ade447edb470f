import { usePicture } from '@/lib/use-picture'
import { titleOfWork, type Work } from '../../core/work'
import styles from './work-title.module.css'

/** The heading of a banner. A logo replaces the text, which then stays for screen readers. */
export function WorkTitle({ work, heading: Heading }: { work: Work; heading: 'h1' | 'h2' }) {
  const title = titleOfWork(work)
  const { url, there, failed, key, onLoad, onError } = usePicture(work.logo_url ?? null)
  const hasLogo = work.logo_url !== undefined && !failed
  return (
    <Heading className={styles.title} data-long={title.length > 32 || undefined}>
      <bdi className={hasLogo ? 'visually-hidden' : undefined}>{title}</bdi>
      {hasLogo && (
        <span className={styles.logo}>
          {url && <img key={key} src={url} alt="" hidden={!there} {...{ onLoad, onError }} />}
        </span>
      )}
    </Heading>
  )
}
