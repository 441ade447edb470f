import { fireEvent, waitFor } from '@testing-library/react'
import { expect, onTestFinished, test, vi } from 'vitest'
import { startFocusKeeper } from './focus-keeper'

function card(name: string) {
  const item = document.createElement('li')
  const link = item.appendChild(document.createElement('a'))
  link.href = `/${name}`
  link.dataset.card = name
  return { item, link }
}

test('the neighbour of a deleted card gets the focus, also if it was drawn late', async () => {
  const [deleted, neighbour, distant] = [card('deleted'), card('neighbour'), card('distant')]
  const list = document.body.appendChild(document.createElement('ul'))
  onTestFinished(() => list.remove())
  onTestFinished(startFocusKeeper(() => 'entry'))
  list.append(deleted.item, distant.item)
  deleted.link.focus()
  deleted.item.after(neighbour.item)

  fireEvent.keyDown(deleted.link, { key: 'Delete' })
  deleted.item.remove()
  await waitFor(() => expect(document.activeElement).not.toBe(document.body))
  expect(document.activeElement).toBe(neighbour.link)
})

test.each([
  { input: 'keyDown', scrolls: 1 },
  { input: 'pointerDown', scrolls: 0 },
] as const)('after $input, a new screen scrolls $scrolls times to its focus', async (one) => {
  onTestFinished(startFocusKeeper(() => 'entry'))
  fireEvent.keyDown(document.body, { key: 'Tab' })
  fireEvent[one.input](document.body)
  const { item, link } = card('first')
  vi.spyOn(link, 'getClientRects').mockReturnValue({ length: 1 } as DOMRectList)
  const scroll = vi.fn<() => void>()
  item.scrollIntoView = scroll
  const screen = document.body.appendChild(document.createElement('main'))
  onTestFinished(() => screen.remove())
  screen.append(item)

  await waitFor(() => expect(document.activeElement).toBe(link))
  expect(scroll).toHaveBeenCalledTimes(one.scrolls)
})
