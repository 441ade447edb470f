import { formatNumber } from '../language/numbers'
import { asSentence } from '../language/sentences'
import { plural, t, tIn } from '../language/translate'
import { commonTexts, errorTexts } from './common'

/** Texts of the screen that plays or shows a file. */
export const playerTexts = {
  pageTitle: commonTexts.pageTitle,
  back: t('Back to the library'),
  toLibrary: t('Go to the library'),
  loading: t('Loading'),
  close: t('Close'),
  tryAgain: t('Try again'),
  download: t('Download'),
  downloadSize: (size: string) => t('Download {size}', { size }),
  noPreview: t('No preview for this file. Download it to open it.'),

  controls: t('Player controls'),
  play: tIn('verb', 'Play'),
  pause: t('Pause'),
  skipBack: (n: number) => plural(n, 'Back {count} second', 'Back {count} seconds'),
  skipForward: (n: number) => plural(n, 'Forward {count} second', 'Forward {count} seconds'),
  // Translators: the name of the timeline, for screen readers.
  seek: t('Seek'),
  // Translators: the place in a film, for screen readers. Both values are like "1 hour 2 minutes".
  position: (time: string, duration: string) => t('{time} of {duration}', { time, duration }),
  speed: (speed: number) => `${formatNumber(speed)}×`,
  speedMenu: (speed: number) => t('Speed, now {speed}×', { speed }),
  fullScreen: t('Full screen'),
  mute: t('Mute'),
  unmute: t('Sound on'),
  volume: t('Volume'),
  percent: (percent: number) => t('{percent} %', { percent }),

  // Translators: the song or film before this one.
  previous: t('Previous'),
  nextInList: t('Next in the list'),
  versions: t('Versions'),
  // Translators: {episode} is like S1 E3.
  missing: (episode: string) => t('{episode} is missing.', { episode }),
  nextEpisode: t('Next episode'),
  // Translators: the next file of a film or an episode that is split into several.
  nextPart: t('Next part'),
  nextChapter: t('Next chapter'),
  nextSong: t('Next song'),
  more: t('More'),
  share: tIn('verb', 'Share'),
  copyLink: t('Copy link'),
  linkCopied: t('Copied the link.'),
  pictureInPicture: t('Picture in picture'),
  airPlay: 'AirPlay',
  skippedBy: (n: number) => t('{seconds} s', { seconds: `${n > 0 ? '+' : '−'}${Math.abs(n)}` }),
  skip: { intro: t('Skip intro'), credits: t('Skip credits') },
  introSkipped: t('Skipped the intro.'),
  watchCredits: t('Watch the credits'),
  watched: t('Watched'),

  startsIn: (seconds: number, listed = false) =>
    listed
      ? t('Next title in {seconds} s', { seconds })
      : plural(
          seconds,
          'The next episode starts in {count} second',
          'The next episode starts in {count} seconds',
        ),
  partStartsIn: (seconds: number) => t('Next part in {seconds} s', { seconds }),
  upNext: (title: string) => t('Next: {title}', { title }),
  playNow: t('Play now'),
  stillWatching: t('Still watching?'),
  keepWatching: t('Keep watching'),
  finished: t('The end'),
  done: t('Done'),
  watchAgain: t('Watch again'),

  // Translators: a noun: the songs that will play.
  queue: t('Queue'),
  shuffle: t('Shuffle'),
  repeat: { off: t('Repeat: off'), all: t('Repeat: all songs'), one: t('Repeat: this song') },
  removeFromQueue: (title: string) => t('Remove {title} from the queue', { title }),
  skipped: (title: string) => t('Skipped “{title}”, because it cannot be played.', { title }),
  queueFull: (n: number) =>
    plural(
      n,
      'Nothing was added, because the queue can have at most {count} song.',
      'Nothing was added, because the queue can have at most {count} songs.',
    ),
  nowPlaying: t('Now playing'),
  openPlayer: t('Open the player'),
  stop: t('Stop and close'),

  resumedAt: (time: string) => t('Resumed at {time}', { time }),
  startOver: t('Start over'),
  willResume: (reason: string) =>
    `${asSentence(reason)} ${t('Your film will resume automatically.')}`,
  cachedStillPlays: t('The parts that are marked under the timeline still play.'),
  atHome: (percent: number) => t('{percent} % of this film is at home', { percent }),

  /** Why a file cannot be shown. */
  trouble: {
    'cannot-decode': {
      title: t('This browser cannot play this file'),
      text: t('It has no decoder for its format. Open it in another program, such as VLC.'),
    },
    damaged: {
      title: t('This film is damaged'),
      text: t(
        'TelePlay cannot read it at this position. Try a later position, or another program such as VLC. If that fails too, add an intact copy.',
      ),
    },
    'not-converted': { title: t('This film cannot be played here now'), text: '' },
    gone: {
      title: t('This file is not here any more'),
      text: t('It may be in the trash, or you no longer have access to it.'),
    },
    missing: {
      title: t('The stored copy of this file is gone'),
      text: t(
        'It was deleted in Telegram. Upload the original or send it to the bot again, and it returns to its place. If its last copy is on a machine that is off, switch that on.',
      ),
    },
    'no-channel': {
      title: errorTexts.channelUnavailable.title,
      text: errorTexts.channelUnavailable.next,
    },
  },
  /** Stands for `missing` if the file is from an attached channel. */
  postDeleted: {
    title: t('The post of this file is gone'),
    text: t(
      'It was deleted from its channel, and TelePlay has no copy. Post the file there again.',
    ),
  },

  /** Why the player has taken another step. */
  fault: {
    'no-picture': t('This browser showed no picture'),
    'no-sound': t('This browser played no sound'),
    stuck: t('The film got stuck in this browser'),
    'too-heavy': t('This device was too slow for the picture'),
    'cannot-decode': t('This browser could not play the film'),
    damaged: t('A part of the film could not be read'),
    'not-converted': t('The first conversion failed'),
    busy: t('No node can convert the film now'),
  },
  nowConverted: {
    'no-picture': t('This browser showed no picture, so TelePlay converts the film now.'),
    'no-sound': t('This browser played no sound, so TelePlay converts the film now.'),
    stuck: t('The film got stuck in this browser, so TelePlay converts the film now.'),
    'too-heavy': t('This device was too slow for the picture, so TelePlay converts the film now.'),
    'cannot-decode': t('This browser could not play the film, so TelePlay converts the film now.'),
    damaged: t('A part of the film could not be read, so TelePlay converts the film now.'),
    'not-converted': t('The first conversion failed, so TelePlay converts the film now.'),
    busy: t('No node can convert the film now, so TelePlay tries another way.'),
  },
  quality: t('Quality'),
  automatic: t('Automatic'),
  // Translators: the quality of the file itself.
  original: t('Original'),
  qualityOf: (height: number, bits: number) =>
    `${height}p · ${t('{number} Mbit/s', { number: Number((bits / 1e6).toFixed(1)) })}`,

  /** What is missing of a film that plays. */
  verdict: {
    'no-picture': {
      title: t('No picture'),
      text: t(
        'This browser has no decoder for the picture of this film. A player such as VLC has one.',
      ),
    },
    'no-sound': {
      title: t('No sound'),
      text: t(
        'This file has no sound, or a sound format such as AC-3 or DTS that this browser cannot decode. A player such as VLC can.',
      ),
    },
  },
}

/** Texts about a film that arrives more slowly than it plays. */
export const slowTexts = {
  telegram: t('The connection to Telegram is too slow for this film.'),
  device: t(
    'This film is at home, but it reaches this device too slowly. A cable or better Wi-Fi may help.',
  ),
  converted: t('This film is converted too slowly, or reaches this device too slowly.'),
  lower: t('Lower the quality'),
  smaller: t('Play a smaller version'),
  // Translators: {time} is like 2:30.
  wait: (time: string) => t('Wait {time} to watch it without stops.', { time }),
  // Translators: {time} is like 2:30.
  startsIn: (time: string) => t('It continues in {time}, and then plays without stops.', { time }),
  noEstimate: t('TelePlay is not loading it ahead now. Keep it at home to watch it later.'),
  hold: t('Wait'),
  keep: t('Keep at home'),
}

/** The commands of the player that have keys. */
export const keyTexts = {
  toggle: t('Play or pause'),
  back: playerTexts.skipBack,
  forward: playerTexts.skipForward,
  frameBack: t('One frame back'),
  frameForward: t('One frame forward'),
  tenths: t('Jump to a tenth of the film'),
  louder: t('Louder'),
  quieter: t('Quieter'),
  mute: t('Mute'),
  slower: t('Slower'),
  faster: t('Faster'),
  next: t('Next episode or song'),
  previous: t('To the start, or the previous song'),
  episodes: t('Episodes'),
  subtitles: t('Other subtitles'),
  earlier: t('Subtitles earlier'),
  later: t('Subtitles later'),
  audio: t('Other audio track'),
  fullScreen: t('Full screen'),
  mini: t('Mini player'),
  stats: t('Stats'),
  help: t('Keyboard shortcuts'),
}

export const trackTexts = {
  audio: t('Audio'),
  subtitles: t('Subtitles'),
  off: tIn('subtitles', 'Off'),
  numbered: (name: string, number: number) =>
    name === '' ? t('Track {number}', { number }) : t('{name} (track {number})', { name, number }),
  onlyInVLC: (name: string) => t('{name} (only in VLC)', { name }),
  noDecoder: t('This browser cannot decode this audio track. Open the film in VLC to hear it.'),
  audioNow: (name: string) => t('Audio: {name}', { name }),
  subtitlesNow: (name: string) => t('Subtitles: {name}', { name }),
  // Translators: forced subtitles translate only signs and lines in another language.
  forced: (name: string) => (name === '' ? t('Forced') : t('{name} (forced)', { name })),
  purposes: {
    commentary: t('Commentary'),
    // Translators: a sound track in which a voice describes the picture for blind people.
    narration: t('Audio description'),
    // Translators: subtitles that also name sounds and speakers.
    deaf: t('For deaf people'),
  },
  pictures: t('These subtitles are pictures. Their size and colour cannot be changed.'),
  burntIn: t('The server draws these subtitles into the picture, so these settings do not apply.'),
  settings: t('Size and delay…'),
  size: t('Size'),
  sizes: {
    small: tIn('size of text', 'Small'),
    normal: tIn('size of text', 'Normal'),
    large: tIn('size of text', 'Large'),
  },
  colour: t('Colour'),
  colours: { white: t('White'), yellow: t('Yellow') },
  delay: t('Delay'),
  delayed: (n: number) => t('{seconds} s', { seconds: `${n > 0 ? '+' : ''}${formatNumber(n, 2)}` }),
  second: playerTexts.skippedBy,
  secondEarlier: t('−1 s: subtitles earlier'),
  secondLater: t('+1 s: subtitles later'),
  chapters: t('Chapters'),
  chapter: (number: number) => t('Chapter {number}', { number }),
  choose: t('Audio and subtitles…'),
  add: t('Add subtitles…'),
}

export const externalTexts = {
  vlc: t('Open in VLC'),
  copyLink: t('Copy stream link'),
  linkCopied: t(
    'Copied the link. Any player can open it without a login, for at least four hours.',
  ),
  linkReady: t('The link is ready.'),
  subtitleFile: t('VLC does not get this subtitle file. Download it, and add it in VLC.'),
  playlistSaved: t('Saved a playlist. Open it in VLC: a browser cannot start VLC on a computer.'),
}

export const sleepTexts = {
  // Translators: {state} is a choice of the menu, such as Off or End of song.
  menu: (state: string) => t('Sleep timer: {state}', { state }),
  minutes: (minutes: number) => t('{minutes} min', { minutes }),
  off: t('Off'),
  endOfChapter: t('End of chapter'),
  endOfSong: t('End of song'),
}
