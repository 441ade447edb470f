import { ListOrdered, Moon } from 'lucide-react'
import { Menu } from '@/components/ui/menu'
import { chapterAt } from '@/lib/chapters'
import { formatTime } from '@/lib/format'
import { isBook, type MediaFile, titleOf } from '@/lib/media-file'
import { useStore } from '@/lib/store'
import { sleepTexts as texts, trackTexts } from '@/lib/texts/player'
import { player } from '../engine/player'
import styles from './controls.module.css'

const SLEEP_CHOICES = [undefined, 5, 15, 30, 45, 60, 'chapter'] as const

/** Offers the chapters inside a file, or else the files of a book. */
export function AudioChapterMenu({ file }: { file: MediaFile }) {
  const chapters = useStore(player.chapters)
  const { songs, at } = useStore(player.queue)
  const present = chapterAt(chapters, useStore(player.state).time)
  const items =
    chapters.length === 0 && isBook(file)
      ? songs.map((song, i) => ({
          label: `${i + 1} · ${titleOf(song.file)}`,
          checked: i === at,
          onSelect: () => player.jumpTo(i),
        }))
      : chapters.map(({ start, title }, i) => ({
          label: `${formatTime(start)} · ${title ?? trackTexts.chapter(i + 1)}`,
          checked: i === present,
          onSelect: () => player.seek(start),
        }))
  if (items.length < 2) return null
  return (
    <Menu label={trackTexts.chapters} items={items}>
      <ListOrdered size={21} />
    </Menu>
  )
}

export function SleepMenu({ file }: { file: MediaFile }) {
  const { sleep } = player
  const choice = useStore(sleep.choice)
  const end = isBook(file) ? texts.endOfChapter : texts.endOfSong
  const nameOf = (after: typeof choice) =>
    after === undefined ? texts.off : after === 'chapter' ? end : texts.minutes(after)
  const left = typeof choice === 'number' ? sleep.minutesLeft : undefined
  return (
    <Menu
      label={texts.menu(nameOf(left ?? choice))}
      items={SLEEP_CHOICES.map((after) => ({
        label: nameOf(after),
        checked: after === choice,
        onSelect: () => sleep.set(after),
      }))}
    >
      <span className={styles.sleep} data-on={choice !== undefined}>
        <Moon size={left ? 14 : 21} fill={choice ? 'currentColor' : 'none'} />
        {left}
      </span>
    </Menu>
  )
}
