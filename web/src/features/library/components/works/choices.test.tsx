import { screen, waitFor, within } from '@testing-library/react'
import { http } from 'msw'
import { expect, test, vi } from 'vitest'
import { aFile, aWork } from '@/testing/fixtures'
import { chooseAction } from '@/testing/menu'
import { renderApp } from '@/testing/render-app'
import { answer, failure, server } from '@/testing/server'

const button = (name: string) => screen.findByRole('button', { name })
const aFilm = (id: number, more = {}) => aWork(id, { play: aFile(id), ...more })

function aPart(part: number, id = 1) {
  const none = { season: null, episode: null, label: null, backdrop_url: null }
  return aFile(10 + part, {
    work: { id, kind: 'film', title: 'Work 1', year: 2019, role: 'part', part, ...none },
  })
}

async function openDialog() {
  const sent = vi.fn()
  const files = [aPart(1), aPart(2)]
  server.use(
    answer('GET /api/works/{id}', ({ path }) =>
      aFilm(Number(path.id), { plot: 'Water.', poster_chosen: true, files }),
    ),
    answer('GET /api/files/{id}', aPart(1, 2)),
    answer('POST /api/works/regroup', ({ body }) => {
      sent(body)
      return { work_id: 2 }
    }),
    answer('PATCH /api/works/{id}', ({ body }) => sent(body) as never),
  )
  const { user } = renderApp('/films/1')
  await chooseAction(user, 'Work 1', 'Edit…')
  await screen.findByRole('dialog')
  return { user, sent, files }
}

test('the owner edits a plot with all keys, and a bad picture is not sent', async () => {
  const { user, sent } = await openDialog()
  await user.upload(
    screen.getByLabelText('Choose a picture'),
    new File(['no'], 'a.png', { type: 'image/png' }),
  )
  await screen.findByText(/This picture is damaged/)
  await user.type(screen.getByRole('textbox', { name: 'Plot' }), '{Backspace}?{Enter}No.')
  await user.click(await button('Save'))
  await waitFor(() => expect(sent).toHaveBeenCalledWith({ plot: 'Water?\nNo.' }))
})

test('Edit gives all parts of a film their new title, and the page follows them', async () => {
  const { user, sent } = await openDialog()
  await user.type(screen.getByRole('textbox', { name: 'Plot' }), '!')
  await user.clear(screen.getByRole('textbox', { name: 'Title' }))
  expect(await button('Save')).toBeDisabled()
  await user.type(screen.getByRole('textbox', { name: 'Title' }), 'Tide{Enter}')
  await screen.findByRole('heading', { name: 'Work 2', level: 1 })
  expect(sent.mock.calls).toEqual([
    [{ plot: 'Water.!' }],
    [{ file_ids: [11, 12], to: { kind: 'film', title: 'Tide', year: 2019 } }],
  ])
})

test('a video that arrives while Edit is open gets the new title too', async () => {
  const { user, sent, files } = await openDialog()
  files.push(aPart(3))
  await user.type(screen.getByRole('textbox', { name: 'Title' }), '!{Enter}')
  await screen.findByRole('heading', { name: 'Work 2', level: 1 })
  expect(sent.mock.calls).toMatchObject([[{ file_ids: [11, 12, 13] }]])
})

test('a video that leaves while Edit is open stays away, and the other one keeps its role', async () => {
  const { user, sent, files } = await openDialog()
  files.shift()
  await user.type(screen.getByRole('textbox', { name: 'Title' }), '!{Enter}')
  await screen.findByRole('heading', { name: 'Work 2', level: 1 })
  expect(sent.mock.calls).toEqual([
    [{ file_ids: [12], to: { kind: 'film', title: 'Work 1!', year: 2019 } }],
  ])
})

test('a title that another device corrects while Edit is open stays with a new year', async () => {
  const { user, sent, files } = await openDialog()
  for (const { work } of files) if (work) work.title = 'Tide'
  await user.type(screen.getByRole('textbox', { name: 'Year' }), '{Backspace}8{Enter}')
  await screen.findByRole('heading', { name: 'Work 2', level: 1 })
  expect(sent.mock.calls).toEqual([
    [{ file_ids: [11, 12], to: { kind: 'film', title: 'Tide', year: 2018 } }],
  ])
})

test('resetting a poster leaves the plot to its source', async () => {
  const { user, sent } = await openDialog()
  await user.click(await button('Reset the poster'))
  await user.click(await button('Save'))
  await waitFor(() => expect(screen.queryByRole('dialog')).toBeNull())
  expect(sent.mock.calls).toEqual([[{ poster: '' }]])
})

test('a selection gets one age, in requests of 100 works', async () => {
  const sent: unknown[] = []
  const works = Array.from({ length: 101 }, (_, i) => aFilm(i + 1))
  server.use(
    answer('GET /api/works', { works, next_cursor: null }),
    answer('POST /api/works/batch-age', ({ body: { work_ids = [], min_age } }) => {
      sent.push([work_ids.length, min_age])
      return { work_ids }
    }),
  )
  const { user } = renderApp('/films')
  await screen.findByRole('link', { name: 'Work 1' })
  await user.keyboard('{Control>}a{/Control}')
  await user.click(await button('Minimum age…'))
  expect(await button('Save')).toBeDisabled()
  await user.type(screen.getByLabelText('Age in years'), '16{Enter}')
  await screen.findByText('Films and series changed: 101')
  expect(sent).toEqual([
    [100, 16],
    [1, 16],
  ])
})

test('Home features a film that has no picture', async () => {
  server.use(
    answer('GET /api/works', { works: [aFilm(1)], next_cursor: null }),
    answer('GET /api/works/{id}', aFilm(1)),
  )
  renderApp('/')
  const banner = await screen.findByRole('region', { name: 'Featured' })
  expect(within(banner).getByRole('heading')).toHaveTextContent('Work 1')
})

test('a save that fails after Edit has been closed says so', async () => {
  const { user } = await openDialog()
  let fail: (answer: Response) => void = () => undefined
  const failed = new Promise<Response>((resolve) => (fail = resolve))
  server.use(http.patch('/api/works/1', () => failed))
  await user.type(screen.getByRole('textbox', { name: 'Plot' }), '!')
  await user.click(await button('Save'))
  await user.click(await button('Cancel'))
  fail(failure(404, 'not_found'))
  expect(await screen.findByRole('alert')).toHaveTextContent('not here any more')
})
