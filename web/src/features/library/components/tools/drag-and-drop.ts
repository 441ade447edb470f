import { toast } from '@/components/ui/toast'
import { arrowOf } from '@/lib/direction'
import { focusAndShow, keepFocus } from '@/lib/focus'
import { listTexts } from '@/lib/texts/library'
import { mayMoveTo, type Target } from '../../core/target'
import type { Tools } from './tools'

// An element with data-drop="ID" takes what is dropped on it into the folder with this id.

/** Lets folders take what is dragged with the mouse, until the signal is aborted. */
export function listenForDrops(tools: Tools, signal: AbortSignal): void {
  function dropAt({ target: under }: DragEvent) {
    const dragged = tools.dragged.get()
    const place = under instanceof Element ? under.closest<HTMLElement>('[data-drop]') : null
    if (!dragged || !place || !mayMoveTo(dragged.target, tools.folders)(folderOf(place))) return
    return { place, target: dragged.target }
  }
  const end = () => {
    highlight(undefined)
    tools.dragged.set(undefined)
  }
  const onOver = (event: DragEvent) => {
    const drop = dropAt(event)
    highlight(drop?.place)
    if (drop) event.preventDefault()
  }
  const onDrop = (event: DragEvent) => {
    const drop = dropAt(event)
    end()
    if (!drop) return
    event.preventDefault()
    dropInto(tools, drop.target, drop.place)
  }
  document.addEventListener('dragenter', onOver, { signal })
  document.addEventListener('dragover', onOver, { signal })
  document.addEventListener('drop', onDrop, { signal })
  document.addEventListener('dragend', end, { signal })
}

/** Drags with keys: Tab and the arrows go from folder to folder, Enter drops, Escape cancels. */
export function dragByKeys(tools: Tools, target: Target): void {
  const may = mayMoveTo(target, tools.folders)
  const placesIn = (selector: string) =>
    [...document.querySelectorAll<HTMLElement>(selector)].filter(
      (place) => may(folderOf(place)) && place.getClientRects().length > 0,
    )
  // The folders of the list come before those of the breadcrumb and the navigation.
  const places = () => [...new Set([...placesIn('li[data-drop]'), ...placesIn('[data-drop]')])]
  if (places().length === 0) {
    toast({ text: listTexts.noDropTarget })
    return
  }

  const giveBack = keepFocus()
  const ended = new AbortController()
  const options = { capture: true, signal: ended.signal }
  let place: HTMLElement | undefined
  const end = () => tools.dragged.set(undefined)

  function onKey(event: KeyboardEvent) {
    if (event.ctrlKey || event.metaKey || event.altKey || event.key === 'Shift') return
    event.preventDefault()
    event.stopPropagation()
    if (/^(Tab|Arrow)/.test(event.key)) {
      const all = places()
      const back = event.shiftKey || /Up|Left/.test(arrowOf(event.key))
      const at = place ? all.indexOf(place) : -1
      place = all.at(back ? Math.max(at, 0) - 1 : (at + 1) % all.length)
      highlight(place)
      if (place) focusAndShow(place.querySelector('a') ?? place)
    } else if (!event.repeat) {
      end()
      giveBack()
      if (event.key === 'Enter' && place) dropInto(tools, target, place)
    }
  }

  tools.dragged.set({ target, byKeys: true })
  const unsubscribe = tools.dragged.subscribe(() => {
    unsubscribe()
    ended.abort()
    highlight(undefined)
  })
  document.addEventListener('keydown', onKey, options)
  document.addEventListener('pointerdown', end, options)
}

function dropInto(tools: Tools, cards: Target, place: HTMLElement): void {
  tools.withMovables(cards, (target) => tools.move(target, folderOf(place)))
}

function folderOf(place: HTMLElement): number {
  return Number(place.dataset.drop)
}

function highlight(place: HTMLElement | undefined): void {
  const before = document.querySelector('[data-over]')
  if (before === place) return
  before?.removeAttribute('data-over')
  place?.setAttribute('data-over', '')
}
