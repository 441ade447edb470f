import type { ComponentProps, ReactNode } from 'react'
import { ignoreFurtherClicks } from '@/lib/double-click'
import { commonTexts } from '@/lib/texts/common'
import styles from './page.module.css'

interface PageProps extends ComponentProps<'main'> {
  /** The name of the screen, for the browser's tab. */
  name: string
  /** The content is still loading. */
  busy?: boolean
}

/** The content of a screen beside the navigation. A double click on a link opens nothing on the next screen. */
export function Page({ name, busy = false, children, ...rest }: PageProps) {
  return (
    <main
      className={styles.page}
      aria-busy={busy}
      onClick={({ target }) => {
        if (target instanceof Element && target.closest('a')) ignoreFurtherClicks()
      }}
      {...rest}
    >
      <title>{commonTexts.pageTitle(name)}</title>
      {children}
    </main>
  )
}

interface PageHeaderProps {
  title: string
  above?: ReactNode
  below?: ReactNode
  /** The buttons beside the title. */
  children?: ReactNode
  /** On a phone, the buttons are narrower and do not wrap. */
  oneLine?: true
}

export function PageHeader({ title, above, below, children, oneLine }: PageHeaderProps) {
  return (
    <div className={styles.header}>
      <div className={styles.name}>
        {above}
        <h1 className={styles.title}>
          <bdi>{title}</bdi>
        </h1>
        {below !== undefined && <div className={styles.below}>{below}</div>}
      </div>
      {children && <Buttons data-one-line={oneLine}>{children}</Buttons>}
    </div>
  )
}

/** A row of buttons that wraps. */
export function Buttons(props: ComponentProps<'div'>) {
  return <div {...props} className={styles.buttons} />
}
