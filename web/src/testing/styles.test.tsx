import { render, screen } from '@testing-library/react'
import { expect, test } from 'vitest'

test('with shared styles, a query by role finds only what is shown', () => {
  const button = <button>Play</button>
  const page = (shown: boolean) => (
    <>
      <div hidden={!shown}>{button}</div>
      <div style={{ display: shown ? 'block' : 'none' }}>{button}</div>
      <div style={{ visibility: shown ? 'visible' : 'hidden' }}>{button}</div>
      <dialog open={shown}>{button}</dialog>
    </>
  )
  const { rerender } = render(page(true))
  expect(screen.queryAllByRole('button')).toHaveLength(4)
  rerender(page(false))
  expect(screen.queryAllByRole('button')).toHaveLength(0)
})
