import { expect, test } from 'vitest'
import { LATIN, manyTitles, sectionsOf, waysFrom } from '@/testing/sections'
import { nextCard } from './layout'
import { gridColumns, nextCell, type Section } from './sections'

/** Up, perhaps Right past the offer of posters, and OK. The browser test presses these. */
const TO_OPEN = 3

/** Returns each section with the presses that choose it in its grid. */
function choices(sections: Section[], letters: boolean) {
  const columns = gridColumns(letters, false)
  const ways = waysFrom(0, (key, at) => nextCell(key, at, columns, sections.length))
  return sections.map((one, i) => ({ ...one, presses: (ways.get(i)?.length ?? Infinity) + 1 }))
}

/** Returns the presses that open each film, for a person who chooses its letter and its part. */
function pressesToOpen(titles: string[], columns: number): number[] {
  const wall = { columns, count: titles.length, pageRows: 1 }
  return choices(sectionsOf(titles), true).flatMap((section) =>
    (section.parts ? choices(section.parts, false) : [{ ...section, presses: 0 }]).flatMap(
      (part) => {
        const ways = waysFrom(part.offset, (key, at) => nextCard(key, at, wall), 15)
        const jump = TO_OPEN + section.presses + part.presses
        return Array.from(
          { length: part.count },
          (_, i) => jump + (ways.get(part.offset + i)?.length ?? Infinity) + 1,
        )
      },
    ),
  )
}

test.each([
  ['400 under M', manyTitles(LATIN, 'M')],
  ['400 under S', manyTitles(`#${LATIN}`, 'S')],
  ['two alphabets', manyTitles(`#${LATIN}АБВГДЕЖЗИКЛМНОПРСТУФХЦЧШЩЭЮЯ`, 'Д')],
  ['all under F', Array.from({ length: 3_000 }, (_, i) => `Film ${i}`)],
])('each of 3,000 films opens within 30 presses: %s', (_, titles) => {
  for (const columns of [4, 5, 6, 7, 8]) {
    const presses = pressesToOpen(titles, columns)
    expect(presses).toHaveLength(3_000)
    expect(Math.max(...presses), `${columns} columns`).toBeLessThanOrEqual(30)
  }
})
