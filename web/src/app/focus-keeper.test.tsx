import { fireEvent, waitFor } from '@testing-library/react'
import { expect, onTestFinished, test } from 'vitest'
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
