import { screen, waitFor } from '@testing-library/react'
import { expect, test, vi } from 'vitest'
import { aFile, aUser, aWork, lookupsOff } from '@/testing/fixtures'
import { renderApp } from '@/testing/render-app'
import { LATIN, manyTitles, sectionsOf } from '@/testing/sections'
import { answer, server } from '@/testing/server'
import '../lists/section-bar' // so that no test waits for it

const link = (name: string) => screen.findByRole('link', { name })
const button = (name: string) => screen.findByRole('button', { name })
const focused = (name: string) =>
  waitFor(() => expect(document.activeElement?.textContent).toBe(name))

/** Serves films with these titles, and returns the offsets that are asked for. */
function serve(titles = manyTitles(LATIN, 'M')) {
  const offsets: number[] = []
  vi.spyOn(window, 'scrollBy').mockReturnValue()
  server.use(
    answer('GET /api/works/{id}', aWork(1)),
    answer('GET /api/works', ({ query }) => {
      const offset = Number(query.get('offset'))
      offsets.push(offset)
      const works = titles
        .slice(offset, offset + Number(query.get('limit')))
        .map((title, i) => aWork(offset + i + 1, { title, poster_url: null, play: aFile(1) }))
      const whole = query.has('sections') && { total: titles.length, sections: sectionsOf(titles) }
      return { works, next_cursor: 'next', ...whole }
    }),
  )
  return offsets
}

test('a long wall has its count, and reads only the page that it jumps to', async () => {
  const offsets = serve()
  const { user } = renderApp('/films')
  await screen.findByText('3,000 films')
  await user.click(await button('Jump to'))
  await focused('A')
  await user.keyboard('{ArrowDown}{ArrowRight>3/}{Enter}{ArrowUp}{Enter}')
  await waitFor(async () => expect(await link('Ma 321')).toHaveFocus())
  expect(offsets).toEqual([0, 1_500])

  screen.getByRole('slider').focus()
  await user.keyboard('{End}{ArrowUp}{ArrowLeft}')
  await focused('Ya 1')
  await user.keyboard('R')
  await focused('Ra 1')
})

test('Surprise me chooses among all works, also those that are not loaded', async () => {
  serve()
  const { user, router } = renderApp('/films')
  const surprise = await button('Surprise me')
  vi.spyOn(Math, 'random').mockReturnValue(0.5)
  await user.click(surprise)
  await waitFor(() => expect(router.state.location.pathname).toBe('/films/1501'))
})

test.each([
  [{ admin: true }, {}, true],
  [{ admin: false }, {}, false],
  [{ admin: true, scope: 'watch' }, {}, false],
  [{ admin: false }, { enabled: true }, true],
  [{ admin: true }, { enabled: true, releases: true }, false],
] as const)(
  'a short wall has no bar; for %o and %o it offers posters: %s',
  async (me, lookups, offered) => {
    serve(['Ebb', 'Tide'])
    server.use(
      answer('GET /api/auth/me', { ...aUser, ...me }),
      answer('GET /api/lookups', { ...lookupsOff, ...lookups }),
    )
    const { client } = renderApp('/films')
    await link('Tide')
    await waitFor(() => expect(client.isFetching()).toBe(0))
    await waitFor(() => expect(screen.queryByText('Get posters') !== null).toBe(offered))
    expect(screen.queryByText('Jump to')).toBeNull()
  },
)
