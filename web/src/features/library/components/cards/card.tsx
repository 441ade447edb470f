import { Check, GripVertical } from 'lucide-react'
import { type CSSProperties, memo, type MouseEvent } from 'react'
import { IconButton } from '@/components/ui/button'
import { classes } from '@/lib/classes'
import { joinFacts } from '@/lib/language/lists'
import { cardTexts } from '@/lib/texts/library'
import { markWords } from '@/lib/words'
import { prepareSoon } from '../../api/prepare'
import { addressOf, type Entry, isOwn, nameOf } from '../../core/item'
import { isKept } from '../../core/keeps'
import type { Shape } from '../../core/layout'
import { lengthOf } from '../../core/work'
import { dragByKeys } from '../tools/drag-and-drop'
import { useTools } from '../tools/tools'
import { factsOf, leftOf } from './card-facts'
import { CardPicture } from './card-picture'
import styles from './card.module.css'
import { KeptFacts } from './home-badge'
import { useLongPress } from './use-long-press'

interface CardProps {
  entry: Entry
  /** Names the card on its screen, if the same item is in several rows. */
  name?: string
  /** Its place in its list, from 0, and the length of the list. */
  index: number
  count: number
  /** Tab stops at one card of a list. */
  active: boolean
  /** The card is a row of a list. */
  row?: boolean
  /** By default the item decides. */
  shape?: Shape
  /** Stands on the picture: the month that begins with this photo. */
  month?: string
  /** The words of a search, which are marked in the title. */
  words?: string[]
  x?: number
  y?: number
  /** Given: the card can be selected. While anything is selected, a press selects and does not open. */
  onSelect?: (index: number, range: boolean) => void
  selected?: boolean
  selecting?: boolean
}

const classOf = (row?: boolean, shape?: Shape) =>
  row ? classes(styles.card, styles.row) : classes(styles.card, styles.tile, shape && styles[shape])

/** A file, a folder, a series or a work. */
export const Card = memo(function Card(props: CardProps) {
  const { entry, index, count, active, row, words, x, y, onSelect, selected, selecting } = props
  const { item, plot } = entry
  const tools = useTools()
  const name = nameOf(item)
  const movable =
    onSelect !== undefined && !tools.watchOnly && item.type !== 'work' && isOwn(item, tools.me)
  const tabIndex = active ? 0 : -1
  const file = item.type === 'file' ? item.file : undefined

  const openMenu = (anchor: HTMLElement | { x: number; y: number }) =>
    tools.menu.set({ situation: tools.situationAt(entry), anchor })
  const longPress = useLongPress({
    byTouch: (card) => (onSelect ? onSelect(index, false) : openMenu(card)),
    byKey: openMenu,
  })

  function onClick(event: MouseEvent) {
    const withKey = event.ctrlKey || event.metaKey || event.shiftKey
    // Where nothing can be selected, the browser opens a new tab or window.
    if (withKey && !onSelect) return
    event.preventDefault()
    if (onSelect && (withKey || selecting)) onSelect(index, event.shiftKey)
    else tools.go(addressOf(item))
  }

  const usual = item.type === 'work' ? (item.work.kind === 'album' ? 'cover' : 'poster') : undefined
  const shape = props.shape ?? usual
  const facts =
    plot !== undefined && file ? [leftOf(file) ?? lengthOf(file.duration)] : factsOf(item, row)
  const place: CSSProperties | undefined = y === undefined ? y : { top: y, marginInlineStart: x }
  return (
    <li
      ref={(element) => {
        if (element) tools.cards.set(element, entry)
      }}
      className={classOf(row, shape)}
      data-shape={row ? 'row' : shape}
      data-no-picture={file?.thumbnail_url === null || undefined}
      style={place}
      aria-posinset={index + 1}
      aria-setsize={count}
      data-index={index}
      data-selected={selected === true || undefined}
      data-selecting={selecting === true || undefined}
      data-drop={item.type === 'folder' ? item.folder.id : undefined}
      draggable={movable}
      onDragStart={(event) => {
        // A finger that stays on a card selects it.
        if (longPress.isTouch()) {
          event.preventDefault()
          return
        }
        event.dataTransfer.setData('text/plain', name)
        event.dataTransfer.effectAllowed = 'move'
        tools.dragged.set({ target: tools.situationAt(entry).target, byKeys: false })
      }}
      onContextMenu={(event) => {
        event.preventDefault()
        if (longPress.isTouch()) return
        event.currentTarget.querySelector('a')?.focus({ preventScroll: true })
        openMenu({ x: event.clientX, y: event.clientY })
      }}
      onMouseEnter={() => prepareSoon(file)}
      onMouseLeave={() => prepareSoon(undefined)}
    >
      <CardPicture item={item} small={row} plain={plot !== undefined} label={props.month} />
      <div className={styles.text}>
        <a
          href={addressOf(item)}
          className={styles.link}
          title={name}
          dir="auto"
          data-clamped
          tabIndex={tabIndex}
          draggable={false}
          data-card={props.name ?? entry.key}
          onClick={onClick}
          onFocus={() => prepareSoon(file)}
          onBlur={() => prepareSoon(undefined)}
          {...longPress.handlers}
        >
          <span>
            <Title {...{ entry, words, row }} />
          </span>
        </a>
        <p className={styles.facts}>
          {isKept(item) ? <KeptFacts item={item} facts={facts} /> : joinFacts(facts)}
        </p>
        {plot && !row && (
          <p className={styles.plot} dir="auto" data-clamped>
            {plot}
          </p>
        )}
      </div>
      <div className={styles.buttons} data-no-arrows>
        {onSelect && (
          <button
            type="button"
            role="checkbox"
            aria-checked={selected === true}
            aria-label={cardTexts.select(name)}
            className={styles.select}
            tabIndex={tabIndex}
            onClick={(event) => onSelect(index, event.shiftKey)}
          >
            {selected && <Check size={16} strokeWidth={3} aria-hidden="true" />}
          </button>
        )}
        {movable && active && (
          <IconButton
            label={cardTexts.drag(name)}
            className={styles.grip}
            onClick={() => dragByKeys(tools, tools.situationAt(entry).target)}
          >
            <GripVertical size={18} aria-hidden="true" />
          </IconButton>
        )}
        <IconButton
          label={cardTexts.actions(name)}
          className={styles.menu}
          aria-haspopup="menu"
          tabIndex={tabIndex}
          onClick={({ currentTarget }) =>
            tools.menu.get()?.anchor === currentTarget
              ? tools.menu.set(undefined)
              : openMenu(currentTarget)
          }
        />
      </div>
    </li>
  )
})

/** On a card for watching, the name of the series has a line of its own. */
function Title({
  entry: { item, title, plot },
  words,
  row,
}: Pick<CardProps, 'entry' | 'words' | 'row'>) {
  if (words)
    return markWords(title, words).map(({ text, marked }, i) =>
      marked ? <mark key={i}>{text}</mark> : text,
    )
  const series =
    item.type === 'file' && item.file.work?.kind === 'series' ? item.file.work.title : ''
  if (row || plot === undefined || series === '' || !title.startsWith(`${series} · `)) return title
  return (
    <>
      <span className={styles.firstLine}>{series}</span> <span className="visually-hidden">·</span>{' '}
      <span className={styles.secondLine} dir="auto">
        {title.slice(`${series} · `.length)}
      </span>
    </>
  )
}

/** The place of a card that is not loaded or drawn yet. The active one can have the focus. */
export function LoadingCard(
  props: Pick<CardProps, 'index' | 'active' | 'row' | 'shape' | 'x' | 'y'>,
) {
  const { index, active, row, x, y, shape } = props
  return (
    <li
      className={classOf(row, shape)}
      style={{ top: y, marginInlineStart: x }}
      data-index={index}
      aria-hidden={!active}
    >
      <div className={classes(styles.frame, styles.loading)} />
      {active && (
        <span className={styles.link} tabIndex={-1} data-card="">
          <span className="visually-hidden">{cardTexts.loading}</span>
        </span>
      )}
    </li>
  )
}
