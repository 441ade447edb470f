import { fireEvent, render, screen } from '@testing-library/react'
import { userEvent } from '@testing-library/user-event'
import { expect, test, vi } from 'vitest'
import { Dialog } from './dialog'

function open() {
  const [onSubmit, onClose, onBehind] = [vi.fn(), vi.fn(), vi.fn()]
  render(
    <>
      <button onClick={onBehind}>Behind</button>
      <Dialog title="Add" onSubmit={onSubmit} onClose={onClose} actions={<button>Save</button>} />
    </>,
  )
  return { onSubmit, onClose, onBehind, user: userEvent.setup() }
}

test('a double click and a held Enter press a button once', async () => {
  const { onSubmit, user } = open()
  await user.tripleClick(screen.getByText('Save'))
  expect(onSubmit).toHaveBeenCalledTimes(1)
  await user.click(screen.getByText('Save'))
  expect(onSubmit).toHaveBeenCalledTimes(2)
  expect(fireEvent.keyDown(screen.getByText('Save'), { key: 'Enter', repeat: true })).toBe(false)
})

test('the second click hits neither the backdrop nor what was behind the button', async () => {
  const { onClose, onBehind, user } = open()
  await user.click(screen.getByText('Save'))
  fireEvent.mouseDown(screen.getByRole('dialog'), { detail: 2, clientX: 9 })
  fireEvent.click(screen.getByText('Behind'), { detail: 2 })
  expect(onBehind).not.toHaveBeenCalled()
  expect(onClose).not.toHaveBeenCalled()
  fireEvent.mouseDown(screen.getByRole('dialog'), { detail: 1, clientX: 9 })
  fireEvent.click(screen.getByText('Behind'), { detail: 1 })
  expect(onBehind).toHaveBeenCalledOnce()
  expect(onClose).toHaveBeenCalledOnce()
})
