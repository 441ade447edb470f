import { isDigit, latinDigits } from '@/lib/language/digits'
import { keyTexts as texts } from '@/lib/texts/player'

/** What the player can be told to do. */
export type Command =
  | { do: 'toggle' | 'mute' | 'fullscreen' | 'next' | 'previous' | 'subtitles' | 'audio' }
  | { do: 'pip' | 'mini' | 'stats' | 'help' | 'episodes' }
  /** Seconds, back if negative. */
  | { do: 'skip' | 'delay'; by: number }
  /** A part of the whole, 0 to 1. */
  | { do: 'jump'; to: number }
  /** Steps of volume or speed, or frames. */
  | { do: 'volume' | 'speed' | 'frame'; by: number }

/** One step of the delay of subtitles, in seconds. */
export const DELAY_STEP = 0.05

/** The keys of the player. The help is made from this list. */
export const keymap: { keys: string[]; label: string; command: Command }[] = [
  { keys: ['Space', 'k'], label: texts.toggle, command: { do: 'toggle' } },
  { keys: ['j'], label: texts.back(10), command: { do: 'skip', by: -10 } },
  { keys: ['l'], label: texts.forward(10), command: { do: 'skip', by: 10 } },
  { keys: ['←'], label: texts.back(5), command: { do: 'skip', by: -5 } },
  { keys: ['→'], label: texts.forward(5), command: { do: 'skip', by: 5 } },
  { keys: [','], label: texts.frameBack, command: { do: 'frame', by: -1 } },
  { keys: ['.'], label: texts.frameForward, command: { do: 'frame', by: 1 } },
  { keys: ['+', '='], label: texts.louder, command: { do: 'volume', by: 0.1 } },
  { keys: ['-'], label: texts.quieter, command: { do: 'volume', by: -0.1 } },
  { keys: ['m'], label: texts.mute, command: { do: 'mute' } },
  { keys: ['<'], label: texts.slower, command: { do: 'speed', by: -1 } },
  { keys: ['>'], label: texts.faster, command: { do: 'speed', by: 1 } },
  { keys: ['n'], label: texts.next, command: { do: 'next' } },
  { keys: ['p'], label: texts.previous, command: { do: 'previous' } },
  { keys: ['e'], label: texts.episodes, command: { do: 'episodes' } },
  { keys: ['c'], label: texts.subtitles, command: { do: 'subtitles' } },
  { keys: ['['], label: texts.earlier, command: { do: 'delay', by: -DELAY_STEP } },
  { keys: [']'], label: texts.later, command: { do: 'delay', by: DELAY_STEP } },
  { keys: ['a'], label: texts.audio, command: { do: 'audio' } },
  { keys: ['f'], label: texts.fullScreen, command: { do: 'fullscreen' } },
  { keys: ['b'], label: texts.mini, command: { do: 'mini' } },
  { keys: ['i'], label: texts.stats, command: { do: 'stats' } },
  { keys: ['?'], label: texts.help, command: { do: 'help' } },
]

/** The keys that the keymap names otherwise, and the media keys of remote controls. */
const otherNames: Partial<Record<string, string>> = {
  ' ': 'Space',
  ArrowLeft: '←',
  ArrowRight: '→',
  MediaPlayPause: 'k',
  MediaRewind: 'j',
  MediaFastForward: 'l',
  MediaTrackNext: 'n',
  MediaTrackPrevious: 'p',
}

/** The command of a key, or undefined. */
export function commandOf(key: string): Command | undefined {
  if (isDigit(key)) return { do: 'jump', to: Number(latinDigits(key)) / 10 }
  const name = otherNames[key] ?? key.toLowerCase()
  return keymap.find(({ keys }) => keys.includes(name))?.command
}

export const speeds = [0.5, 0.75, 1, 1.25, 1.5, 1.75, 2]

/** The speed `by` steps away. */
export function nextSpeed(now: number, by: number): number {
  const at = speeds.indexOf(now)
  return speeds[Math.min(speeds.length - 1, Math.max(0, (at < 0 ? 2 : at) + by))] ?? 1
}
