import { Check, ChevronLeft, ChevronRight } from 'lucide-react'
import {
  type KeyboardEvent,
  type ReactNode,
  useEffect,
  useEffectEvent,
  useLayoutEffect,
  useRef,
  useState,
} from 'react'
import { createPortal } from 'react-dom'
import { classes } from '@/lib/classes'
import { arrowOf, isMirrored } from '@/lib/direction'
import { ignoreFurtherClicks } from '@/lib/double-click'
import { keepFocus } from '@/lib/focus'
import { commonTexts } from '@/lib/texts/common'
import styles from './menu.module.css'
import { Shortcut } from './shortcut'

export interface MenuItem {
  label: string
  /** The language of the label, if it is not the page's. */
  lang?: string
  icon?: ReactNode
  danger?: boolean
  /** Given: the items are a choice, and this one is taken or not. */
  checked?: boolean
  /** A line stands above this item. */
  separated?: boolean
  shortcut?: string
  /** Given: choosing this item shows these in the place of the menu. They have no submenus. */
  items?: MenuItem[]
  /** Runs when the item appears. What it returns runs when the item disappears. */
  prepare?: () => () => void
  onSelect?: () => void
}

/** The element below which a menu opens, or the point at which it opens. */
export type Anchor = HTMLElement | { x: number; y: number }

interface MenuPanelProps {
  label: string
  items: MenuItem[]
  header?: ReactNode
  anchor: Anchor
  onClose: () => void
}

/**
 * An open menu. Up, Down, Home and End move in it. Right opens a submenu, and Left or Escape leaves it.
 * Otherwise these keys and Tab close the menu. In a mirrored page, Left and Right change places.
 */
export function MenuPanel({ label, items, header, anchor, onClose }: MenuPanelProps) {
  const panel = useRef<HTMLDivElement>(null)
  const menuSize = useRef({ width: 0, height: 0 })
  const [giveBack] = useState(keepFocus)
  /** The submenu that is open, or that was left last. */
  const [submenu, setSubmenu] = useState<{ at: number; open: boolean }>()
  const parent = submenu?.open ? items[submenu.at] : undefined
  const leave = () => setSubmenu(submenu && { ...submenu, open: false })
  const back: MenuItem = { label: commonTexts.back, icon: <ChevronLeft size={18} /> }
  const rows = parent?.items ? [back, ...parent.items] : items
  const close = () => {
    giveBack()
    onClose()
  }
  const onPress = useEffectEvent(({ target }: Event) => {
    const inside = [panel.current, anchor instanceof HTMLElement ? anchor : null]
    if (!inside.some((one) => one?.contains(target as Node))) close()
  })

  useLayoutEffect(() => {
    const element = panel.current
    if (element === null) return
    const follow = () => {
      if (!submenu?.open)
        menuSize.current = { width: element.offsetWidth, height: element.offsetHeight }
      place(element, anchor, menuSize.current)
    }
    follow()
    const checked = element.querySelector<HTMLElement>('[aria-checked=true]')
    const all = rowsOf(element)
    const first = submenu?.open === false ? all[submenu.at] : (checked ?? all[submenu ? 1 : 0])
    first?.focus({ preventScroll: true })
    window.addEventListener('scroll', follow, { passive: true })
    window.addEventListener('resize', follow)
    return () => {
      window.removeEventListener('scroll', follow)
      window.removeEventListener('resize', follow)
    }
  }, [anchor, submenu])

  useEffect(() => {
    const listener = (event: Event) => onPress(event)
    document.addEventListener('pointerdown', listener)
    return () => document.removeEventListener('pointerdown', listener)
  }, [])

  const prepare = useEffectEvent(() => rows.map((item) => item.prepare?.()))
  useEffect(() => {
    const ends = prepare()
    return () => ends.forEach((end) => end?.())
  }, [submenu])

  return createPortal(
    <div
      ref={panel}
      className={styles.menu}
      onKeyDown={(event) => onKey(event, close, parent ? leave : close)}
      onContextMenu={(event) => event.preventDefault()}
    >
      {header && <div className={styles.header}>{header}</div>}
      <div key={parent?.label} role="menu" aria-label={parent?.label ?? label}>
        {rows.map((item, i) => (
          <button
            key={i}
            type="button"
            role={item.checked === undefined ? 'menuitem' : 'menuitemradio'}
            lang={item.lang}
            aria-haspopup={item.items && 'menu'}
            aria-checked={item.checked}
            aria-keyshortcuts={item.shortcut?.includes(' ') ? undefined : item.shortcut}
            tabIndex={i === 0 ? 0 : -1}
            className={classes(
              styles.item,
              item.danger && styles.danger,
              (rows[i - 1] === back || item.separated) && styles.separated,
            )}
            onClick={() => {
              ignoreFurtherClicks()
              if (item === back) leave()
              else if (item.items) setSubmenu({ at: i, open: true })
              else {
                close()
                item.onSelect?.()
              }
            }}
          >
            {item.icon}
            <span className={styles.label}>{item.label}</span>
            {item.checked && <Check size={18} />}
            {item.items && <ChevronRight size={18} />}
            {item.shortcut !== undefined && <Shortcut keys={item.shortcut} decorative />}
          </button>
        ))}
      </div>
    </div>,
    document.querySelector('main') ?? document.body,
  )
}

/** Puts a menu of this size below its anchor, or above it if there is no room, and inside the window. A submenu starts at the same corner. */
function place(panel: HTMLElement, anchor: Anchor, size: { width: number; height: number }): void {
  const { width, height } = size
  const { clientWidth, dataset } = document.documentElement
  // A television may cut off the edges of its picture.
  const margin = dataset.layout === 'tv' ? innerHeight * 0.05 : 8
  const style = getComputedStyle(panel)
  const beyond = (inset: string) => margin + (parseFloat(inset) || 0)
  const side = beyond(style.scrollMarginLeft)
  const bottom = innerHeight - beyond(style.scrollMarginBottom)
  const box =
    anchor instanceof HTMLElement
      ? anchor.getBoundingClientRect()
      : { left: anchor.x, right: anchor.x, top: anchor.y, bottom: anchor.y }
  // These distances count from the side at which lines begin.
  const [from, to] = isMirrored()
    ? [clientWidth - box.right, clientWidth - box.left]
    : [box.left, box.right]
  const start = from + width + side > clientWidth ? to - width : from
  const below = box.bottom + height <= bottom
  const top = below ? box.bottom + 4 : box.top - height - 4
  panel.style[isMirrored() ? 'right' : 'left'] =
    `${Math.max(side, Math.min(start, clientWidth - panel.offsetWidth - side))}px`
  panel.style.top = `${Math.max(beyond(style.scrollMarginTop), Math.min(top, bottom - panel.offsetHeight))}px`
}

function rowsOf(panel: HTMLElement): HTMLElement[] {
  return [...panel.querySelectorAll<HTMLElement>('[role^=menuitem]')]
}

function onKey(event: KeyboardEvent<HTMLElement>, close: () => void, leave: () => void): void {
  const rows = rowsOf(event.currentTarget)
  const at = rows.indexOf(document.activeElement as HTMLElement)
  const targets: Partial<Record<string, number>> = {
    ArrowDown: (at + 1) % rows.length,
    ArrowUp: at - 1,
    Home: 0,
    End: -1,
  }
  const key = arrowOf(event.key)
  const target = targets[key]
  if (target !== undefined) rows.at(target)?.focus()
  else if (key === 'ArrowRight' && rows[at]?.hasAttribute('aria-haspopup')) rows[at].click()
  else if (/^(Escape|ArrowLeft)$/.test(key)) leave()
  else if (/^(Tab|ArrowRight)$/.test(key)) close()
  else return
  event.preventDefault()
}
