import type { Ref } from 'react'
import { AddSubtitles } from '@/components/ui/add-subtitles'
import { toast } from '@/components/ui/toast'
import { useStore } from '@/lib/store'
import { trackTexts } from '@/lib/texts/player'
import type { Film } from '../engine/film'

/** Adds subtitle files to the film that plays, and shows them. */
export function AddToFilm({ film, picker }: { film: Film; picker: Ref<HTMLInputElement> }) {
  const { plan } = useStore(film.store)
  async function show(id: number) {
    // A new file can change the labels of the others.
    await film.subtitles.readFiles()
    const added = film.store.get().subtitles.find(({ file }) => file === id)
    if (added === undefined) return
    film.subtitles.choose(added)
    toast({ text: trackTexts.subtitlesNow(added.label) })
  }
  return (
    <AddSubtitles
      film={film.source}
      refused={plan && !plan.can_add_subtitles}
      picker={picker}
      onAdded={show}
    />
  )
}
