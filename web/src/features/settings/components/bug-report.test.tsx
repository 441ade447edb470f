import { screen, waitFor } from '@testing-library/react'
import { http, HttpResponse } from 'msw'
import { expect, test, vi } from 'vitest'
import { aUser } from '@/testing/fixtures'
import { renderApp } from '@/testing/render-app'
import { answer, server } from '@/testing/server'

test.each([
  ['/settings/server', '*/api/admin/report'],
  ['/setup', '*/api/setup/report'],
])('%s saves the report as a file', async (page, route) => {
  server.use(
    answer('GET /api/auth/me', { ...aUser, admin: true }),
    http.get(route, () => HttpResponse.text('the report')),
    http.get('*/api/admin/*', () => new Promise<never>(() => undefined)),
    http.get('*/api/setup/step', () =>
      HttpResponse.json({ step: 1, steps: 7, results: [], title: 'First', text: [] }),
    ),
  )
  const toUrl = vi.spyOn(URL, 'createObjectURL').mockClear().mockReturnValue('blob:report')
  const click = vi.spyOn(HTMLAnchorElement.prototype, 'click').mockClear().mockReturnValue()
  const { user } = renderApp(page)
  await user.click(await screen.findByText('If something does not work'))
  await user.click(screen.getByRole('button', { name: 'Save a report' }))
  await waitFor(() => expect(click).toHaveBeenCalledOnce())
  expect(click.mock.contexts[0]).toHaveProperty('download', 'teleplay-report.txt')
  expect(await (toUrl.mock.calls[0]?.[0] as Blob).text()).toBe('the report')
})
