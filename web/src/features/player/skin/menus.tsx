import {
  AudioLines,
  Captions,
  CaptionsOff,
  EllipsisVertical,
  Layers,
  ListOrdered,
  SlidersHorizontal,
} from 'lucide-react'
import { createRef } from 'react'
import { copyAndSay } from '@/components/ui/copy'
import { copyStreamLink, playInVLC, prepareStreamLink } from '@/components/ui/external-player'
import { Menu } from '@/components/ui/menu'
import type { MenuItem } from '@/components/ui/menu-panel'
import { toast, toastError } from '@/components/ui/toast'
import { chapterAt } from '@/lib/chapters'
import { download, saveFrom } from '@/lib/download'
import { formatTime } from '@/lib/format'
import { type Preferences, preferences, useTvLayout } from '@/lib/preferences'
import { useStore } from '@/lib/store'
import { externalTexts, keyTexts, playerTexts, trackTexts as texts } from '@/lib/texts/player'
import type { Command } from '../core/keymap'
import { nameOfVersion } from '../core/versions'
import type { WebKitMedia } from '../engine/elements'
import type { Film } from '../engine/film'
import { type Loaded, player } from '../engine/player'
import { playVersion } from '../engine/versions'

/** The input that asks for subtitle files. */
export const subtitlePicker = createRef<HTMLInputElement>()

/** The menus for what a film has: subtitles, several audio tracks, versions, lower qualities, chapters. */
export function FilmMenus({
  film,
  onSubtitleSettings,
}: {
  film: Film
  onSubtitleSettings: () => void
}) {
  const { subtitles, subtitle, times, audioTracks, audio, tracks, plan, quality, versions } =
    useStore(player.film)
  const playing = useStore(player.current)?.file.id
  const { time } = useStore(player.state)
  // A chosen height that this film does not offer plays as the original.
  const chosen = useStore(preferences).quality && (quality ?? 'original')
  const qualityItem = (label: string, value?: Preferences['quality']) => ({
    label,
    checked: value === chosen,
    onSelect: () => film.ladder.chooseQuality(value),
  })
  const adds = !useTvLayout() && plan?.can_add_subtitles
  const actions: MenuItem[] = [
    ...(times?.offers ?? []),
    ...(subtitles.length > 0 ? [{ label: texts.settings, onSelect: onSubtitleSettings }] : []),
    ...(adds ? [{ label: texts.add, onSelect: () => subtitlePicker.current?.click() }] : []),
  ]
  const chapters = tracks?.chapters ?? []
  const chapter = chapterAt(chapters, time)
  return (
    <>
      {actions.length > 0 && (
        <Menu
          label={texts.subtitles}
          header={times?.note}
          items={[
            ...[undefined, ...subtitles].map((one) => ({
              label: one?.label ?? texts.off,
              checked: one === subtitle,
              onSelect: () => film.subtitles.choose(one),
            })),
            ...actions.map((one, i) => ({ ...one, separated: i === 0 })),
          ]}
        >
          {subtitle ? <Captions size={21} /> : <CaptionsOff size={21} />}
        </Menu>
      )}
      {audioTracks.length > 1 && (
        <Menu
          label={texts.audio}
          items={audioTracks.map((track) => ({
            label: track.playable ? track.label : texts.onlyInVLC(track.label),
            checked: track === audio,
            onSelect: () => {
              if (!track.playable) toast({ text: texts.noDecoder, failure: true })
              else if (track !== audio) player.chooseAudio(track)
            },
          }))}
        >
          <AudioLines size={21} />
        </Menu>
      )}
      {versions.length > 1 && (
        <Menu
          label={playerTexts.versions}
          items={versions.map((one) => ({
            label: nameOfVersion(one),
            checked: one.file.id === playing,
            onSelect: () => {
              if (one.file.id !== playing) playVersion(one)
            },
          }))}
        >
          <Layers size={21} />
        </Menu>
      )}
      {plan && (plan.qualities.length > 0 || versions.some((one) => one.smaller)) && (
        <Menu
          label={playerTexts.quality}
          items={[
            qualityItem(playerTexts.automatic),
            qualityItem(playerTexts.original, 'original'),
            ...plan.qualities.map(({ height, bitrate }) =>
              qualityItem(playerTexts.qualityOf(height, bitrate), height),
            ),
          ]}
        >
          <SlidersHorizontal size={21} />
        </Menu>
      )}
      {chapters.length > 1 && (
        <Menu
          label={texts.chapters}
          items={chapters.map(({ start, title }, i) => ({
            label: `${formatTime(start)} · ${title ?? texts.chapter(i + 1)}`,
            checked: i === chapter,
            onSelect: () => player.seek(start),
          }))}
        >
          <ListOrdered size={21} />
        </Menu>
      )}
    </>
  )
}

export function MoreMenu({
  loaded,
  onCommand,
}: {
  loaded: Loaded
  onCommand: (command: Command) => void
}) {
  const { file, film } = loaded
  const media: WebKitMedia = loaded.media
  const item = (label: string, command: Command, shortcut?: string): MenuItem => ({
    label,
    shortcut,
    onSelect: () => onCommand(command),
  })
  const items: (MenuItem | false | undefined)[] = [
    film && item(keyTexts.mini, { do: 'mini' }, 'b'),
    film && document.pictureInPictureEnabled && item(playerTexts.pictureInPicture, { do: 'pip' }),
    media.webkitShowPlaybackTargetPicker && {
      label: playerTexts.airPlay,
      onSelect: () => media.webkitShowPlaybackTargetPicker?.(),
    },
    { label: externalTexts.vlc, onSelect: () => leaveToVLC(loaded) },
    {
      label: playerTexts.share,
      items: [
        {
          label: playerTexts.copyLink,
          onSelect: () =>
            void copyAndSay(location.origin + location.pathname, playerTexts.linkCopied),
        },
        {
          label: externalTexts.copyLink,
          prepare: () => prepareStreamLink(file),
          onSelect: () => copyStreamLink(file),
        },
      ],
    },
    { label: playerTexts.download, onSelect: () => void download(file).catch(toastError) },
    { ...item(keyTexts.stats, { do: 'stats' }, 'i'), separated: true },
    item(keyTexts.help, { do: 'help' }, '?'),
  ]
  return (
    <Menu label={playerTexts.more} items={items.filter((one) => typeof one === 'object')}>
      <EllipsisVertical size={21} />
    </Menu>
  )
}

/** Pauses a file, and passes it to VLC. */
export function leaveToVLC({ file, engine }: Loaded): void {
  if (engine.state.playing && !engine.state.trouble) player.toggle()
  const { subtitle, times } = player.film.get()
  playInVLC(file, engine.state.time, subtitle?.track)
  if (subtitle?.file === undefined) return
  // The stored file keeps its styles, but only the listed address has the corrected times.
  const run = () =>
    times?.corrected && subtitle.url
      ? saveFrom(subtitle.url, `${subtitle.label}.vtt`)
      : saveFrom(`/api/download/${subtitle.file}`)
  toast({ text: externalTexts.subtitleFile, action: { label: playerTexts.download, run } })
}
