import { count } from './count'

const seconds = (n: number) => count(n, { one: '# second', other: '# seconds' })

/** Texts of the screen that plays or shows a file. */
export const playerTexts = {
  pageTitle: (name: string) => `${name} · TelePlay`,
  back: 'Back to the library',
  toLibrary: 'Go to the library',
  loading: 'Loading',
  close: 'Close',
  tryAgain: 'Try again',
  download: 'Download',
  downloadSize: (size: string) => `Download ${size}`,
  noPreview: 'No preview for this file. Download it to open it.',

  controls: 'Player controls',
  play: 'Play',
  pause: 'Pause',
  skipBack: (n: number) => `Back ${seconds(n)}`,
  skipForward: (n: number) => `Forward ${seconds(n)}`,
  seek: 'Seek',
  position: (time: string, duration: string) => `${time} of ${duration}`,
  speed: (speed: number) => `${speed}×`,
  speedMenu: (speed: number) => `Speed, now ${speed}×`,
  fullScreen: 'Full screen',
  mute: 'Mute',
  unmute: 'Sound on',
  volume: 'Volume',
  percent: (percent: number) => `${percent} %`,

  resumedAt: (time: string) => `Resumed at ${time}`,
  startOver: 'Start over',
  willResume: (reason: string) => `${reason}. Your film will resume automatically.`,

  /** Why a file cannot be shown. */
  trouble: {
    'cannot-decode': {
      title: 'This browser cannot play this file',
      text: 'It has no decoder for its format. Download it and open it in a player such as VLC.',
    },
    gone: {
      title: 'This file is not here any more',
      text: 'It may have been moved to the trash.',
    },
    missing: {
      title: 'The stored copy of this file is gone',
      text: 'It was deleted in Telegram. Send the file to the bot again.',
    },
  },

  /** What is missing of a film that plays. */
  verdict: {
    'no-picture': {
      title: 'No picture',
      text: 'This browser has no decoder for the picture of this film. Download it and open it in a player such as VLC.',
    },
    'no-sound': {
      title: 'No sound',
      text: 'This file has no sound, or a sound format such as AC-3 or DTS that this browser cannot decode. A player such as VLC can.',
    },
  },
}
