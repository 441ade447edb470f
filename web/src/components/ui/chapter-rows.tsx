import type { Schemas } from '@/lib/api.gen'
import type { MediaFile } from '@/lib/media-file'
import { trackTexts } from '@/lib/texts/player'
import { SongRow } from './song'

interface ChapterRowsProps {
  file: MediaFile
  chapters: Schemas['Chapter'][]
  /** The place of the marked chapter. */
  current: number
  onPlay: (start: number) => void
}

/** The rows of the chapters inside one audio file. */
export function ChapterRows({ file, chapters, current, onPlay }: ChapterRowsProps) {
  return chapters.map(({ start, title }, i) => {
    const end = chapters[i + 1]?.start ?? file.duration
    return (
      <SongRow
        key={i}
        file={file}
        chapter={{ title: title ?? trackTexts.chapter(i + 1), duration: end && end - start }}
        number={i + 1}
        current={i === current}
        onPlay={() => onPlay(start)}
      />
    )
  })
}
