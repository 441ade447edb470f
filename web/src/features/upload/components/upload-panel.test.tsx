import { act, render, screen, waitFor, within } from '@testing-library/react'
import userEvent from '@testing-library/user-event'
import { HttpResponse } from 'msw'
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import { forgetSession } from '@/lib/session'
import { bytes, chosen, dated } from '@/testing/chosen-files'
import { FakeUploads, hashOf, refusal } from '@/testing/fake-uploads'
import { aFolder, aUser } from '@/testing/fixtures'
import { answer, server } from '@/testing/server'
import { Uploads, uploadsOf } from '../api/uploads'
import { UploadPanel } from './upload-panel'

const { database, pauses } = vi.hoisted(() => ({
  database: new Map<string, unknown>(),
  pauses: [] as number[],
}))
vi.mock('idb-keyval', () => ({
  get: (key: string) => Promise.resolve(database.get(key)),
  update: (key: string, change: (value: unknown) => unknown) =>
    Promise.resolve(database.set(key, change(database.get(key)))),
}))
vi.mock('@/lib/pause', async (original) => ({
  ...(await original<object>()),
  pause: (ms: number) => Promise.resolve(void pauses.push(ms)),
}))

const MB = 1 << 20
let fake: FakeUploads
const tabs: Uploads[] = []
beforeEach(() => {
  fake = new FakeUploads()
  database.clear()
  pauses.length = 0
})
afterEach(() => tabs.splice(0).forEach((uploads) => uploads.close()))

/** Returns bytes(MB) with a change in the first part that no sample of the fingerprint has. */
const edited = () => bytes(MB).fill('x', 100_000, 100_001)

/** Opens the panel as a tab of the browser does. */
function openTab(uploads = new Uploads(aUser.id)) {
  tabs.push(uploads)
  const { container, unmount } = render(<UploadPanel uploads={uploads} folder={0} />)
  const panel = within(container)
  return {
    container,
    add: (files: Parameters<Uploads['add']>[0], folder = 0) =>
      act(() => uploads.add(files, folder)),
    shows: (text: string) => waitFor(() => expect(container).toHaveTextContent(text)),
    press: async (name: string) => userEvent.click(await panel.findByRole('button', { name })),
    close: () => {
      unmount()
      uploads.close()
    },
  }
}

/** Holds the requests that match, until `release` is called. */
function hold(pattern: RegExp) {
  let [held, release] = [0, (): void => undefined]
  const released = new Promise<undefined>((resolve) => (release = () => resolve(undefined)))
  fake.before = (request) => (pattern.test(request) && ++held ? released : undefined)
  return { release, has: (n: number) => waitFor(() => expect(held).toBe(n)) }
}

/** Answers the first request that matches. */
function once(pattern: RegExp, respond: () => Response | undefined) {
  fake.before = (request) => {
    if (!pattern.test(request)) return undefined
    fake.before = () => undefined
    return respond()
  }
}

/** Leaves an upload of Film.mkv in folder 5 at its first part, and closes its tab. */
async function interrupt(film = chosen('Film.mkv', MB, 'a')) {
  const tab = openTab()
  let held = 0
  fake.before = (request) =>
    /pieces\/[^0]/.test(request) && ++held ? new Promise(() => undefined) : undefined
  tab.add([film], 5)
  await waitFor(() => expect([held, fake.bytesOf(1).length]).toEqual([1, MB / 2]))
  tab.close()
  fake.before = () => undefined
}

describe('sending', () => {
  test('a file goes in three pieces at once, and arrives whole', async () => {
    const [tab, pieces] = [openTab(), hold(/^PUT/)]
    tab.add([chosen('Films/Alien.mkv', 5 * MB + 7, 'a')], 4)
    await pieces.has(3)
    pieces.release()
    await tab.shows('1 of 1 file uploaded')
    expect(fake.bytesOf(1).equals(bytes(5 * MB + 7))).toBe(true)
    expect(fake.uploads.get(1)?.about).toMatchObject({ folder_id: '4', source: 'Films/Alien.mkv' })
    expect(fake.mostAtOnce).toBe(3)
    expect(database.get('teleplay-uploads')).toEqual([])
  })

  test('three small files go at once, each with two requests', async () => {
    const [tab, pieces] = [openTab(), hold(/^PUT/)]
    tab.add(['a', 'b', 'c', 'd', 'e'].map((name) => chosen(name)))
    await pieces.has(3)
    pieces.release()
    await tab.shows('5 of 5 files uploaded')
    expect([fake.mostAtOnce, fake.requests.length]).toEqual([3, 2 + 5 * 2])
  })

  test.each<[string, () => Response | undefined, number[]]>([
    ['Retry-After', () => refusal(429, { 'Retry-After': '90' }), [90_000]],
    ['a lost connection', () => HttpResponse.error(), [1_000]],
    ['an expired access token', () => refusal(401), []],
    ['a part that Telegram has dropped', () => void fake.uploads.get(1)?.parts.delete(0), []],
    ['an upload that the server has lost', () => void fake.uploads.delete(1), []],
  ])('the upload continues after %s', async (_, respond, waited) => {
    const tab = openTab()
    once(/pieces\/1572864/, respond)
    tab.add([chosen('Alien.mkv', 2 * MB, 'a')])
    await tab.shows('1 of 1 file uploaded')
    expect(fake.bytesOf(Math.max(...fake.uploads.keys())).equals(bytes(2 * MB))).toBe(true)
    expect(pauses).toEqual(waited)
  })

  test('a piece that is damaged on its way is sent again', async () => {
    const tab = openTab()
    fake.toDamage = 2
    tab.add([chosen('Alien.mkv', MB, 'a')])
    await tab.shows('1 of 1 file uploaded')
    expect([fake.bytesOf(1).equals(bytes(MB)), fake.count('PUT')]).toEqual([true, 4])
  })

  test('a film is sent after the NFO files, which may hide it from a child', async () => {
    const [tab, pieces] = [openTab(), hold(/^PUT/)]
    tab.add([chosen('Show/Season 1/1.mkv'), chosen('Show/tvshow.nfo')])
    await pieces.has(1)
    expect([...fake.uploads.values()].map(({ about }) => about.filename)).toEqual(['tvshow.nfo'])
    pieces.release()
    await tab.shows('2 of 2 files uploaded')
  })

  test('a file whose post must wait is finished without sending it again', async () => {
    const tab = openTab()
    once(/^PUT/, () => {
      fake.uploads.get(1)?.parts.set(0, bytes(10))
      return refusal(503, { 'Retry-After': '20' })
    })
    tab.add([chosen('a')])
    await tab.shows('1 of 1 file uploaded')
    expect(fake.requests.slice(3)).toEqual(['PUT 1/pieces/0', 'GET 1', 'POST 1/finish'])
  })

  test('a part that is dropped again and again ends the upload', async () => {
    const tab = openTab()
    fake.before = (request) =>
      request.startsWith('PUT')
        ? HttpResponse.json({ id: 1, file_id: 0, missing: [{ start: 0, end: 10 }] })
        : undefined
    tab.add([chosen('a')])
    await tab.shows('Telegram has lost a part of this file several times')
    expect(fake.count('PUT')).toBe(4)
  })

  test('after status 413 the pieces are smaller', async () => {
    const tab = openTab()
    let refused = 0
    vi.spyOn(performance, 'now').mockReturnValue(0)
    fake.before = (_, size) => (size > MB && ++refused ? refusal(413) : undefined)
    tab.add([chosen('Alien.mkv', 5 * MB, 'a')])
    await tab.shows('1 of 1 file uploaded')
    expect(refused).toBeGreaterThan(0)
    expect(fake.bytesOf(1).equals(bytes(5 * MB))).toBe(true)
    expect(pauses).toEqual([])
  })

  test('an older server gets its folders, and the file by tus', async () => {
    fake = new FakeUploads(true)
    server.use(answer('POST /api/folders', aFolder(9, 'Films')))
    const tab = openTab()
    tab.add([chosen('Films/Alien.mkv', 3 * MB + 1, 'a')])
    await tab.shows('1 of 1 file uploaded')
    expect(fake.bytesOf(1).equals(bytes(3 * MB + 1))).toBe(true)
    expect([fake.stored, fake.uploads.get(1)?.about.folder_id]).toEqual([['Alien.mkv'], '9'])
    expect(fake.mostAtOnce).toBe(1)
  })

  test('a file that changes while it is sent is not completed; its new content replaces the upload', async () => {
    const [tab, film] = [openTab(), chosen('Alien.mkv')]
    const changed = chosen('Alien.mkv', 10, 'other')
    once(/^POST$/, () => void (film.file.slice = (...range) => changed.file.slice(...range)))
    tab.add([film])
    await tab.shows('This file cannot be read')
    expect(fake.count('PUT')).toBe(0)
    tab.add([changed])
    await tab.shows('1 of 1 file uploaded')
    expect([...fake.uploads.keys()]).toEqual([2])
  })

  test('the screen stays on while files are sent', async () => {
    const release = vi.fn()
    const request = vi.fn(() => Promise.resolve({ release }))
    Object.assign(navigator, { wakeLock: { request } })
    vi.spyOn(document, 'hidden', 'get').mockReturnValue(false)
    const [tab, pieces] = [openTab(), hold(/^PUT/)]
    tab.add([chosen('a')])
    await pieces.has(1)
    expect([request.mock.calls.length, release.mock.calls.length]).toEqual([1, 0])
    pieces.release()
    await tab.shows('1 of 1 file uploaded')
    expect(release).toHaveBeenCalledOnce()
    Object.assign(navigator, { wakeLock: undefined })
  })
})

describe('skipping', () => {
  test('files that cannot be uploaded are named, and the others go on', async () => {
    const [tab, vanished] = [openTab(), chosen('A/vanished')]
    fake.maxSize = 1024
    vanished.file.slice = () => ({ arrayBuffer: () => Promise.reject(new Error()) }) as Blob
    tab.add([
      chosen('A/empty', 0),
      chosen('A/large', 2048),
      vanished,
      { path: ['A', 'locked'] },
      chosen('A/../bad'),
      chosen('A/good'),
    ])
    await tab.shows('1 of 6 files uploaded')
    expect(screen.getAllByRole('alert').map((one) => one.parentElement?.textContent)).toEqual([
      expect.stringMatching(/^A\/empty.*is empty/),
      expect.stringMatching(/^A\/large.*2.0 KB.*up to 1.0 KB/),
      expect.stringMatching(/^A\/vanished.*cannot be read/),
      expect.stringMatching(/^A\/locked.*cannot be read/),
      expect.stringMatching(/^A\/\.\.\/bad.*It is 422/),
    ])
  })

  test('present files are skipped, and deleted ones until the person wants them', async () => {
    const tab = openTab()
    const present = Array.from({ length: 100 }, (_, i) => chosen(`A/${i}`))
    for (const { path } of present) fake.states.set(path.join('/'), 'present')
    fake.states.set('A/deleted', 'deleted')
    tab.add([...present, chosen('A/deleted')])
    await tab.shows('1 file was skipped, because it was deleted')
    await tab.shows('Nothing to upload100 files are already in your library.')
    expect(fake.requests).toEqual(['GET', 'POST check', 'POST check'])
    await tab.press('Upload anyway')
    await tab.shows('1 of 1 file uploaded')
    expect(fake.stored).toEqual(['A/deleted'])
  })

  test.each([
    ['Replace', '3 of 3 files uploaded', [undefined, '1', '1']],
    ['Keep both', '3 of 3 files uploaded', [undefined, undefined, undefined]],
    ['Skip', '2 changed files were skipped', [undefined]],
  ])('one answer counts for all changed files: %s', async (choice, end, replaces) => {
    const tab = openTab()
    fake.states.set('a', 'changed').set('b', 'changed')
    tab.add(['a', 'b', 'new'].map((name) => chosen(name)))
    await tab.shows('1 of 3 files uploaded2 files differ')
    await tab.press(choice)
    await tab.shows(end)
    expect([...fake.uploads.values()].map(({ about }) => about.replace)).toEqual(replaces)
  })

  test('a file with a new date is compared by its hash', async () => {
    const tab = openTab()
    fake.hashes.set('same', hashOf(bytes(MB))).set('edited', hashOf(bytes(MB)))
    tab.add([dated('same', bytes(MB), 1), dated('edited', edited(), 1)])
    await tab.shows('1 file is already in your library.1 file differs')
    expect(fake.count('PUT')).toBe(0)
  })

  test.each([
    ['Keep both', undefined],
    ['Replace anyway', '1'],
  ])('doubtful files get a question of their own: %s', async (choice, replace) => {
    const tab = openTab()
    fake.states.set('holes', 'changed')
    fake.doubts.set('cut', 'smaller')
    fake.lateDoubts.set('holes', 'zeros')
    tab.add([chosen('cut'), chosen('holes')])
    await tab.shows('1 file differs')
    await tab.press('Replace')
    await tab.shows('not safe to replace the old versions of 2 files')
    expect(fake.uploads.get(1)?.about.confirmed).toBeUndefined()
    await tab.press(choice)
    await tab.shows('2 of 2 files uploaded')
    const wishes = [...fake.uploads.values()].map(({ about }) => [about.replace, about.confirmed])
    expect(wishes).toEqual([
      [replace, '1'],
      [replace, '1'],
    ])
    expect(fake.count('PUT')).toBe(2)
  })

  test("Replace is not offered for another person's file", async () => {
    const tab = openTab()
    fake.states.set('theirs', 'changed').set('mine', 'changed')
    fake.staying.add('theirs')
    tab.add([chosen('theirs')])
    await tab.shows('both are kept')
    expect(tab.container).not.toHaveTextContent(/trash|Replace/)
    tab.add([chosen('mine')])
    await tab.shows('1 file differs')
    await tab.press('Replace')
    await tab.shows('2 of 2 files uploaded')
    const replacing = [...fake.uploads.values()].filter(({ about }) => about.replace)
    expect(replacing.map(({ about }) => about.source)).toEqual(['mine'])
  })

  test('a file that is dropped again while it is sent has one row', async () => {
    const [tab, pieces] = [openTab(), hold(/^PUT/)]
    tab.add([chosen('a')])
    await pieces.has(1)
    tab.add([chosen('a'), chosen('a', 10, 'another file with this name')])
    await pieces.has(2)
    pieces.release()
    await tab.shows('2 of 2 files uploaded')
  })
})

describe('cancelling and continuing', () => {
  test('an upload is cancelled although the request that begins it is on its way', async () => {
    const [tab, begins] = [openTab(), hold(/^POST$/)]
    tab.add([chosen('a')])
    await begins.has(1)
    await tab.press('Cancel a')
    begins.release()
    await waitFor(() => expect(fake.requests.slice(2)).toEqual(['POST', 'DELETE 1']))
  })

  test('a file continues in its folder with another name and date, as iOS gives it', async () => {
    await interrupt()
    const tab = openTab()
    await tab.shows('Stopped at 512 KB of 1.0 MB')
    tab.add([chosen('trim.3F2A.mkv', MB, 'a')])
    await tab.shows('1 of 1 file uploaded')
    expect([fake.stored, fake.count('PUT 1/pieces/0')]).toEqual([['Film.mkv'], 1])
  })

  test('an upload that an earlier version has begun continues', async () => {
    const [tab, film] = [openTab(), chosen('Film.mkv', MB, 'a')]
    const about = { folder_id: '5', filename: 'Film.mkv', fingerprint: `${film.file.lastModified}` }
    fake.begin(MB, about).parts.set(0, bytes(MB / 2))
    tab.add([film])
    await tab.shows('1 of 1 file uploaded')
    expect(fake.requests).toEqual(['GET', 'POST', 'PUT 1/pieces/524288'])
  })

  test('files with the same name, size and date do not share an upload of an earlier version', async () => {
    const tab = openTab()
    fake.begin(10, { folder_id: '5', filename: 'cover.jpg', fingerprint: '1000' })
    tab.add(['A', 'B'].map((name) => dated(`${name}/cover.jpg`, bytes(10, name), 1_000)))
    await tab.shows('2 of 2 files uploaded')
    expect(fake.stored).toEqual(['A/cover.jpg', 'B/cover.jpg'])
  })

  test('a copy that is chosen together with an interrupted file is uploaded too', async () => {
    await interrupt()
    const tab = openTab()
    await tab.shows('Stopped at')
    tab.add([chosen('Copy.mkv', MB, 'a'), chosen('Film.mkv', MB, 'a')], 5)
    await waitFor(() => expect(fake.stored).toEqual(['Copy.mkv', 'Film.mkv']))
  })

  test.each([
    ['continues if its date is the same', bytes(MB), 1_000, 1],
    ['begins again if only its date shows a change', edited(), 2_000, 2],
  ])('an interrupted file %s', async (_, content, date, id) => {
    await interrupt(dated('Film.mkv', bytes(MB), 1_000))
    const tab = openTab()
    await tab.shows('Stopped at')
    once(/^DELETE/, () => HttpResponse.error())
    tab.add([dated('Film.mkv', content, date)], 5)
    await tab.shows('1 of 1 file uploaded')
    expect([...fake.uploads.keys()]).toEqual([id])
    expect(fake.bytesOf(id).equals(content)).toBe(true)
  })

  test('an interrupted file begins again if only the hash of its parts shows a change', async () => {
    await interrupt(dated('Film.mkv', bytes(MB), 1_000))
    database.clear()
    const tab = openTab()
    tab.add([dated('Film.mkv', edited(), 1_000)], 5)
    await tab.shows('1 of 1 file uploaded')
    expect([[...fake.uploads.keys()], fake.bytesOf(2).equals(edited())]).toEqual([[2], true])
  })

  test('a file that is edited while it is sent begins again, although its fingerprint is the same', async () => {
    const [tab, film] = [openTab(), dated('Film.mkv', bytes(MB), Date.now() - 1)]
    once(/^POST$/, () => void (film.file.slice = () => new Blob()))
    tab.add([film])
    await tab.shows('This file cannot be read')
    fake.uploads.get(1)?.parts.set(0, bytes(MB / 2))
    tab.add([dated('Film.mkv', edited(), Date.now())])
    await tab.shows('1 of 1 file uploaded')
    expect(fake.bytesOf(2).equals(edited())).toBe(true)
  })

  test('Cancel all ends interrupted uploads for good, and leaves those of other devices', async () => {
    await interrupt()
    fake.begin(MB, { filename: 'From the command.mkv' })
    let tab = openTab()
    await tab.shows('0 of 1 file uploaded')
    once(/^DELETE/, () => HttpResponse.error())
    await tab.press('Cancel all uploads')
    await waitFor(() => expect(fake.count('DELETE')).toBe(1))
    tab.close()
    tab = openTab()
    await waitFor(() => expect(database.get('teleplay-uploads')).toEqual([]))
    expect([...fake.uploads.keys()]).toEqual([2])
    expect(tab.container).toBeEmptyDOMElement()
  })

  test('a second tab neither shows, sends nor cancels what the first one sends', async () => {
    const [first, pieces] = [openTab(), hold(/^PUT/)]
    first.add([chosen('a')])
    await pieces.has(1)
    const second = openTab()
    second.add([chosen('a')])
    await second.shows('Nothing to uploadAnother tab is uploading 1 file.')
    await second.press('Close the list of uploads')
    pieces.release()
    await first.shows('1 of 1 file uploaded')
    expect([fake.count('PUT'), fake.count('DELETE')]).toEqual([1, 0])
  })

  test('after a login has ended, the same person continues and another one sees nothing', async () => {
    const [tab, pieces] = [openTab(uploadsOf(aUser.id)), hold(/^PUT/)]
    tab.add([chosen('a')])
    await pieces.has(1)
    act(forgetSession)
    await tab.shows('Paused at')
    expect(uploadsOf(aUser.id).all.get()).toHaveLength(1)
    const other = openTab(uploadsOf(aUser.id + 1))
    other.add([chosen('b', 0)])
    await other.shows('This file is empty')
    await other.shows('0 of 1 file uploaded')
    expect(tab.container).toBeEmptyDOMElement()
  })

  test('uploads stop when another person logs in in another tab', async () => {
    const [tab, pieces] = [openTab(), hold(/^PUT/)]
    tab.add([chosen('a')])
    await pieces.has(1)
    server.use(answer('GET /api/auth/me', { ...aUser, id: aUser.id + 1 }))
    openTab(new Uploads(aUser.id + 1))
    await waitFor(() => expect(tab.container).toBeEmptyDOMElement())
  })
})
