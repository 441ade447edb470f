import { expect, test } from 'vitest'
import { fromDrop, fromInput } from './chosen-files'

test('system files and unfinished downloads are left out, unless they were chosen themselves', () => {
  const kept = [
    'Films/Alien.mkv',
    'Films/Alien.part1.mkv',
    '.hidden/a.txt',
    'Films/First.part/a.mkv',
    'a.mkv.part',
    'Films/Private parts/a.mkv',
  ]
  const leftOut = [
    '.DS_Store',
    'Thumbs.db',
    '@eaDir/a.jpg',
    'a.mkv.part',
    'a.crdownload',
    'a.!qB',
    'a.mkv.download/a.mkv',
    'a.mkv.partial~',
    '_UNPACK_Show.S01E01/a.mkv',
    'Private/.ignore',
    'Private/Old/a.mkv',
  ]
  const files = [...kept, ...leftOut.map((path) => `Films/${path}`)].map(
    (path) =>
      ({
        name: path.split('/').at(-1),
        size: 0,
        webkitRelativePath: path.includes('/') ? path : '',
      }) as File,
  )
  expect(fromInput(files).map(({ path }) => path.join('/'))).toEqual(kept)
})

test('a dropped file that cannot be read is named, and the others are kept', async () => {
  const file = new File(['x'], 'b')
  const batches = [
    [{ name: 'a', isFile: true, file: (_: unknown, fail: () => void) => fail() }],
    [{ name: 'b', isFile: true, file: (give: (file: File) => void) => give(file) }],
  ]
  const readEntries = (give: (entries: unknown[]) => void) => give(batches.shift() ?? [])
  const folder = { name: 'Films', createReader: () => ({ readEntries }) }
  const items = [{ webkitGetAsEntry: () => folder }]
  expect(await fromDrop({ items } as unknown as DataTransfer)).toEqual([
    { path: ['Films', 'a'] },
    { path: ['Films', 'b'], file },
  ])
})
