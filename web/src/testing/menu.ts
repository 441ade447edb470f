import { screen } from '@testing-library/react'
import type { UserEvent } from '@testing-library/user-event'

const labels = () =>
  screen.getAllByRole('menuitem').map((one) => one.querySelector('span')?.textContent ?? '')
const entry = (name: string) => screen.getByRole('menuitem', { name })

/** Chooses an entry of the open menu, through a submenu such as More if needed. */
export async function chooseFromMenu(user: UserEvent, name: string): Promise<void> {
  await screen.findByRole('menu')
  for (const label of labels().includes(name) ? [] : labels()) {
    if (!entry(label).hasAttribute('aria-haspopup')) continue
    await user.click(entry(label))
    if (labels().includes(name)) break
    await user.click(entry('Back'))
  }
  await user.click(entry(name))
}

/** Opens the menu of a card or a page by its button, and chooses an entry. */
export async function chooseAction(user: UserEvent, of: string, name: string): Promise<void> {
  await user.click(await screen.findByRole('button', { name: `Actions for ${of}` }))
  await chooseFromMenu(user, name)
}
