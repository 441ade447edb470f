import { keepPreviousData, useQuery } from '@tanstack/react-query'
import { Folder as FolderIcon, FolderX } from 'lucide-react'
import { type ReactNode, useState } from 'react'
import { Answered } from '@/components/ui/answered'
import { Field } from '@/components/ui/field'
import { Row, Rows } from '@/components/ui/rows'
import { distinct, foldersQuery, useFolderSearch } from '@/lib/folders'
import { hasWords } from '@/lib/has-words'
import type { Folder } from '@/lib/media-file'
import { lookupTexts as texts } from '@/lib/texts/lookups'
import { profileTexts } from '@/lib/texts/profiles'
import { wordsOf } from '@/lib/words'

/** So many folders are listed, besides the chosen ones. */
const MOST = 30

interface FolderRowsProps {
  /** Reports whether a folder can be chosen; by default all can. */
  offers?: (folder: Folder) => boolean
  /** These are listed whatever is searched, also if they are gone, so that they can be taken out. */
  chosen: number[]
  /** Returns the buttons of a folder's row. `above` has the folders that contain it. */
  children: (id: number, path: string, above: Folder[], folder?: Folder) => ReactNode
}

/** Lists the top folders for a choice, and finds the others by name. */
export function FolderRows({ offers = () => true, chosen, children }: FolderRowsProps) {
  const [atFirst] = useState(chosen)
  const [search, setSearch] = useState('')
  const { query, folders: read, searching, more } = useFolderSearch(search)
  const always = useQuery({
    ...foldersQuery([...atFirst, ...chosen]),
    placeholderData: keepPreviousData,
  })
  const known = distinct([...read, ...(always.data ?? [])])
  const folders = known.filter(offers)
  const byId = new Map(folders.map((folder) => [folder.id, folder]))
  const above = (folder: Folder): Folder[] => {
    const parent = byId.get(folder.parent_id ?? 0)
    return parent ? [...above(parent), parent] : []
  }
  const words = wordsOf(search)
  const found = folders.filter((folder) =>
    words.length === 0 ? !byId.has(folder.parent_id ?? 0) : hasWords(folder.name, words),
  )
  const listed = new Set([...atFirst, ...chosen, ...found.slice(0, MOST).map(({ id }) => id)])
  const lost = always.data ? [...listed].filter((id) => !known.some((one) => one.id === id)) : []
  return (
    <>
      <Field
        label={texts.findFolder}
        value={search}
        onChange={(event) => setSearch(event.target.value)}
        // Enter would submit the form around it.
        onKeyDown={(event) => event.key === 'Enter' && event.preventDefault()}
      />
      <Rows>
        {folders
          .filter(({ id }) => listed.has(id))
          .map((folder) => {
            const path = above(folder).map(({ name }) => name)
            const facts = [path.join(' / '), folder.owner_name]
            return (
              <Row key={folder.id} icon={FolderIcon} name={folder.name} facts={facts}>
                {children(folder.id, [...path, folder.name].join(' / '), above(folder), folder)}
              </Row>
            )
          })}
        {lost.map((id) => (
          <Row key={id} icon={FolderX} name={profileTexts.lostFolder} facts={[]}>
            {children(id, profileTexts.lostFolder, [])}
          </Row>
        ))}
      </Rows>
      <Answered query={query}>
        {() =>
          more || found.length > MOST ? (
            <p>{texts.moreFolders}</p>
          ) : (
            found.length === 0 && !searching && <p>{texts.noFolder}</p>
          )
        }
      </Answered>
    </>
  )
}
