import { fireEvent, render, screen } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { expect, test, vi } from 'vitest'
import { Menu } from './menu'

const entry = (name: string) => screen.getByRole('menuitem', { name })

test('keys enter and leave a submenu, and a double click chooses nothing in it', async () => {
  const onSelect = vi.fn()
  const items = [{ label: 'Open' }, { label: 'More', items: [{ label: 'Delete', onSelect }] }]
  render(
    <Menu label="Actions" items={items}>
      …
    </Menu>,
  )
  const user = userEvent.setup()
  await user.keyboard('{Tab}{Enter}{End}{ArrowRight}')
  expect(entry('Delete')).toHaveFocus()
  fireEvent.click(entry('Delete'), { detail: 2 })
  await user.keyboard('{Escape}')
  expect(entry('More')).toHaveFocus()
  await user.keyboard('{Enter}{Enter}')
  expect(onSelect).toHaveBeenCalledOnce()
  expect(screen.getByRole('button', { name: 'Actions' })).toHaveFocus()
})

test('a double click on an item does not press what lies under the menu', async () => {
  const onClick = vi.fn()
  render(
    <>
      <Menu label="Actions" items={[{ label: 'Delete' }]}>
        …
      </Menu>
      <button onClick={onClick}>Film</button>
    </>,
  )
  await userEvent.click(screen.getByRole('button', { name: 'Actions' }))
  fireEvent.click(entry('Delete'), { detail: 1 })
  fireEvent.click(screen.getByText('Film'), { detail: 2 })
  expect(onClick).not.toHaveBeenCalled()
})
