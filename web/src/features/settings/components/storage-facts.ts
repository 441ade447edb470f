import type { Schemas } from '@/lib/api.gen'
import { formatSize } from '@/lib/format'
import { cardTexts } from '@/lib/texts/library'
import { accountTexts } from '@/lib/texts/settings'

/** Says how many files a person has, and which kinds take the space. */
export function storageFacts({ files, by_type, trash_size }: Schemas['Storage']): string[] {
  const kinds = (['video', 'audio', 'image', 'document'] as const).map(
    (kind) => [accountTexts.spaceOf[kind], by_type[kind]] as const,
  )
  const sizes = [...kinds, [accountTexts.spaceOf.trash, trash_size] as const].filter(
    ([, size]) => size > 0,
  )
  return [cardTexts.files(files), ...sizes.map(([text, size]) => text(formatSize(size)))]
}
