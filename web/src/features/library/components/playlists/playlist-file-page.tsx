import { useQuery } from '@tanstack/react-query'
import { Download, ListPlus } from 'lucide-react'
import { useState } from 'react'
import { Answered } from '@/components/ui/answered'
import { Button, IconButton } from '@/components/ui/button'
import { Page, PageHeader } from '@/components/ui/page'
import { toastError } from '@/components/ui/toast'
import { listPath } from '@/config/paths'
import { download } from '@/lib/download'
import { joinFacts } from '@/lib/language/lists'
import type { MediaFile } from '@/lib/media-file'
import { commandTexts } from '@/lib/texts/commands'
import { listTexts } from '@/lib/texts/library'
import { playlistTexts as texts } from '@/lib/texts/playlists'
import { addList, PAGE_SIZE, playlistEntriesQuery, playlistFileQuery } from '../../api/playlists'
import { useTools } from '../tools/tools'
import { EntryRow, MoreEntries } from './entry-row'
import { ListNameDialog } from './list-name-dialog'
import { playFiles, shuffled } from './play'
import { PlayButtons } from './play-buttons'

/** An .m3u file with the files that it names. It becomes a list only on request. */
export function PlaylistFilePage({ id, playing }: { id: number; playing?: MediaFile }) {
  const tools = useTools()
  const file = useQuery(playlistFileQuery(id)).data
  const query = useQuery(playlistEntriesQuery(id))
  const [saving, setSaving] = useState(false)
  const [shown, setShown] = useState(PAGE_SIZE)
  const name = file?.file_name.replace(/(.)\.m3u8?$/i, '$1') ?? texts.playlist
  const entries = query.data?.entries ?? []
  const found = entries.flatMap((entry) => entry.file ?? [])
  const facts = [
    query.data && listTexts.count(entries.length),
    found.length < entries.length && texts.missing(entries.length - found.length),
    query.data?.truncated && texts.truncated,
  ]
  const playAt = (place: number) =>
    playFiles(tools, found, entries.slice(0, place).filter((entry) => entry.file).length)
  return (
    <Page name={name} busy={query.isPending}>
      <PageHeader title={name} below={joinFacts(facts)}>
        {found.length > 0 && (
          <>
            <PlayButtons
              onPlay={(shuffle) => playFiles(tools, shuffle ? shuffled(found) : found)}
            />
            <Button aria-label={texts.save} onClick={() => setSaving(true)}>
              <ListPlus size={18} aria-hidden="true" />
              <span className="not-on-phones">{texts.save}</span>
            </Button>
          </>
        )}
        {file && (
          <IconButton
            label={commandTexts.download}
            onClick={() => void download(file).catch(toastError)}
          >
            <Download size={20} aria-hidden="true" />
          </IconButton>
        )}
      </PageHeader>
      <Answered query={query}>
        {() => (
          <ol aria-label={texts.entries}>
            {entries.slice(0, shown).map((entry, place) => (
              <EntryRow key={place} {...{ entry, place, playing }} onPlay={() => playAt(place)} />
            ))}
          </ol>
        )}
      </Answered>
      {entries.length > shown && (
        <MoreEntries shown={shown} onMore={() => setShown(shown + PAGE_SIZE)} />
      )}
      {saving && (
        <ListNameDialog
          title={texts.save}
          name={name}
          send={(typed) => addList({ name: typed, file_id: id })}
          onDone={(list) => tools.go(listPath(list.id))}
          onClose={() => setSaving(false)}
        />
      )}
    </Page>
  )
}
