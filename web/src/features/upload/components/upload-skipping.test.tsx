import { screen } from '@testing-library/react'
import { expect, test } from 'vitest'
import { edited, fake, hold, MB, openTab } from '@/testing/upload-tab'
import { bytes, chosen, dated } from '@/testing/chosen-files'
import { hashOf } from '@/testing/fake-uploads'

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

test('a file that Telegram may not have is not counted among the present ones', async () => {
  const tab = openTab()
  fake.states.set('A/safe', 'present')
  fake.unsafe.add('A/refused')
  tab.add([chosen('A/safe'), chosen('A/refused')])
  await tab.shows('not safe in Telegram. Keep its original.1 file is already in your library.')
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
