import { screen, within } from '@testing-library/react'
import { expect, test } from 'vitest'
import { aWork } from '@/testing/fixtures'
import { renderApp } from '@/testing/render-app'
import { answer, server } from '@/testing/server'

const link = (name: string) => screen.findByRole('link', { name })
const linksIn = async (name: string) =>
  within(await screen.findByRole('region', { name }))
    .getAllByRole('link')
    .map((one) => one.textContent)

const film = aWork(1, {
  genres: ['Drama'],
  tagline: 'Run.',
  audience_rating: 8,
  collection: { id: -5, name: 'Seas' },
  people: [
    { name: '<b>A</b> & B?', job: 'director', role: null },
    ...Array.from({ length: 11 }, (_, i) => ({
      name: `Actor ${i}`,
      job: 'actor' as const,
      role: 'Guest',
    })),
  ],
})

test('a film leads to its genre, its collection, similar films and the works of its people', async () => {
  server.use(
    answer('GET /api/works/{id}', film),
    answer('GET /api/works', ({ query }) => ({
      works: [
        ...(query.get('collection') === '-5' ? [film, aWork(2)] : []),
        ...(query.get('like') === '1' ? [aWork(2), aWork(3)] : []),
        ...(query.get('person') === '<b>A</b> & B?' ? [aWork(4)] : []),
      ],
      next_cursor: null,
    })),
  )
  const { user } = renderApp('/films/1')
  expect(await link('Drama')).toHaveAttribute('href', '/films?genre=Drama')
  expect(screen.getByRole('img', { name: 'Rated 8.0 out of 10' })).toBeInTheDocument()
  expect(screen.getByText('Run.')).toBeInTheDocument()
  expect(await linksIn('Seas')).toEqual(['See all', 'Work 1', 'Work 2'])
  expect(await linksIn('More like this')).toEqual(['Work 3'])
  expect(await linksIn('Cast and crew')).toHaveLength(8)
  await user.click(screen.getByRole('button', { name: 'Show all 12' }))
  expect(await link('Actor 7 Guest')).toHaveFocus()

  await user.click(await link('<b>A</b> & B? Director'))
  await link('Work 4')
  expect(screen.getByRole('heading', { name: '<b>A</b> & B?' })).toBeInTheDocument()
})
