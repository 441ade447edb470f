import { screen } from '@testing-library/react'
import { expect, test } from 'vitest'
import type { Schemas } from '@/lib/api.gen'
import { aWork, lookupsOff } from '@/testing/fixtures'
import { renderApp } from '@/testing/render-app'
import { answer, server } from '@/testing/server'

const url = 'https://www.themoviedb.org/movie/7'
const logo = 'data:image/svg+xml;base64,AA=='
const film = aWork(1, { source: { provider: 'tmdb', url, decided_by: 'search' } })
const ebb: Schemas['Candidate'] = {
  match: 'tmdb:8',
  provider: 'tmdb',
  url: 'https://www.themoviedb.org/movie/8',
  title: 'Ebb',
  original_title: null,
  year: 1950,
  plot: null,
  poster_url: 'data:image/jpeg;base64,AA==',
}

test('the owner searches for another match and chooses it', async () => {
  let chosen: unknown
  server.use(
    answer('GET /api/works/{id}', film),
    answer('GET /api/lookups', {
      ...lookupsOff,
      enabled: true,
      has_key: true,
      tmdb_logo_url: logo,
    }),
    answer('POST /api/works/{id}/candidates', ({ body }) => ({
      match: 'automatic',
      candidates: body.query === 'Work 1' ? [ebb] : [],
    })),
    answer('PUT /api/works/{id}/match', ({ body }) => void (chosen = body), 204),
  )
  const { user } = renderApp('/films/1')
  await user.click(await screen.findByRole('button', { name: 'Change match' }))
  expect(screen.getByRole('link', { name: 'Description from TMDB' })).toHaveAttribute('href', url)
  expect(screen.getByText(/is not endorsed, certified/)).toBeInTheDocument()
  expect(screen.getByAltText('TMDB')).toHaveAttribute('src', logo)
  // Inside the banner it would be dark in the light theme.
  expect(screen.getByRole('dialog').closest('[data-cinema]')).toBeNull()
  await screen.findByText('Press Search to send this title to the provider.')
  await user.click(screen.getByRole('button', { name: 'Search' }))
  const choose = await screen.findByRole('button', { name: 'Choose Ebb (1950)' })
  const pictures = [...screen.getByRole('dialog').querySelectorAll('img')]
  expect(pictures.map(({ src }) => src)).toContain(ebb.poster_url)
  await user.click(choose)
  await screen.findByText(/^Saved\./)
  expect(chosen).toEqual({ match: 'tmdb:8' })
})
