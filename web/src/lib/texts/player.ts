import { errorTexts } from './common'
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

  previous: 'Previous',
  nextInList: 'Next in the list',
  nextEpisode: 'Next episode',
  nextChapter: 'Next chapter',
  nextSong: 'Next song',
  more: 'More',
  share: 'Share',
  copyLink: 'Copy link',
  linkCopied: 'Copied the link.',
  pictureInPicture: 'Picture in picture',
  airPlay: 'AirPlay',
  skippedBy: (n: number) => `${n > 0 ? '+' : '−'}${Math.abs(n)} s`,
  skip: { intro: 'Skip intro', credits: 'Skip credits' },
  introSkipped: 'Skipped the intro.',
  watchCredits: 'Watch the credits',
  watched: 'Watched',

  startsIn: (n: number, listed = false) =>
    listed ? `Next title in ${n} s` : `The next episode starts in ${seconds(n)}`,
  upNext: (title: string) => `Next: ${title}`,
  playNow: 'Play now',
  stillWatching: 'Still watching?',
  keepWatching: 'Keep watching',
  finished: 'The end',
  done: 'Done',
  watchAgain: 'Watch again',

  queue: 'Queue',
  shuffle: 'Shuffle',
  repeat: { off: 'Repeat: off', all: 'Repeat: all songs', one: 'Repeat: this song' },
  removeFromQueue: (song: string) => `Remove ${song} from the queue`,
  skipped: (song: string) => `Skipped “${song}”, because it cannot be played.`,
  nowPlaying: 'Now playing',
  openPlayer: 'Open the player',
  stop: 'Stop and close',

  resumedAt: (time: string) => `Resumed at ${time}`,
  startOver: 'Start over',
  willResume: (reason: string) => `${reason}. Your film will resume automatically.`,
  cachedStillPlays: 'The parts that are marked under the timeline still play.',
  atHome: (percent: number) => `${percent} % of this film is at home`,

  /** Why a file cannot be shown. */
  trouble: {
    'cannot-decode': {
      title: 'This browser cannot play this file',
      text: 'It has no decoder for its format. Open it in another program, such as VLC.',
    },
    damaged: {
      title: 'This film is damaged',
      text: 'TelePlay cannot read it at this position. Try a later position, or another program such as VLC. If that fails too, add an intact copy.',
    },
    'not-converted': { title: 'This film cannot be played here now', text: '' },
    gone: {
      title: 'This file is not here any more',
      text: 'It may have been moved to the trash.',
    },
    missing: {
      title: 'The stored copy of this file is gone',
      text: 'It was deleted in Telegram. Upload the original or send it to the bot again, and it returns to its place.',
    },
    'no-channel': {
      title: errorTexts.channelUnavailable.title,
      text: errorTexts.channelUnavailable.next,
    },
  },
  /** Stands for `missing` if the file is from an attached channel. */
  postDeleted: {
    title: 'The post of this file is gone',
    text: 'It was deleted from its channel, and TelePlay has no copy. Post the file there again.',
  },

  /** Why the player has taken another step. */
  fault: {
    'no-picture': 'This browser showed no picture',
    'no-sound': 'This browser played no sound',
    stuck: 'The film got stuck in this browser',
    'too-heavy': 'This device was too slow for the picture',
    'cannot-decode': 'This browser could not play the film',
    damaged: 'A part of the film could not be read',
    'not-converted': 'The first conversion failed',
    busy: 'No node can convert the film now',
  },
  nowConverted: (fault: string) => `${fault}, so TelePlay converts the film now.`,
  quality: 'Quality',
  original: 'Original',
  qualityOf: (height: number, bits: number) =>
    `${height}p · ${Number((bits / 1e6).toFixed(1))} Mbit/s`,

  /** What is missing of a film that plays. */
  verdict: {
    'no-picture': {
      title: 'No picture',
      text: 'This browser has no decoder for the picture of this film. A player such as VLC has one.',
    },
    'no-sound': {
      title: 'No sound',
      text: 'This file has no sound, or a sound format such as AC-3 or DTS that this browser cannot decode. A player such as VLC can.',
    },
  },
}

/** Texts about a film that arrives more slowly than it plays. */
export const slowTexts = {
  telegram: 'The connection to Telegram is too slow for this film.',
  device:
    'This film is at home, but it reaches this device too slowly. A cable or better Wi-Fi may help.',
  converted: 'This film is converted too slowly, or reaches this device too slowly.',
  lower: 'Lower the quality',
  wait: (time: string) => `Wait ${time} to watch it without stops.`,
  startsIn: (time: string) => `It continues in ${time}, and then plays without stops.`,
  noEstimate: 'TelePlay is not loading it ahead now. Keep it at home to watch it later.',
  hold: 'Wait',
  keep: 'Keep at home',
}

/** The commands of the player that have keys. */
export const keyTexts = {
  toggle: 'Play or pause',
  back: playerTexts.skipBack,
  forward: playerTexts.skipForward,
  frameBack: 'One frame back',
  frameForward: 'One frame forward',
  tenths: 'Jump to a tenth of the film',
  louder: 'Louder',
  quieter: 'Quieter',
  mute: 'Mute',
  slower: 'Slower',
  faster: 'Faster',
  next: 'Next episode or song',
  previous: 'To the start, or the previous song',
  episodes: 'Episodes',
  subtitles: 'Other subtitles',
  earlier: 'Subtitles earlier',
  later: 'Subtitles later',
  audio: 'Other audio track',
  fullScreen: 'Full screen',
  mini: 'Mini player',
  stats: 'Stats',
  help: 'Keyboard shortcuts',
}

export const trackTexts = {
  audio: 'Audio',
  subtitles: 'Subtitles',
  off: 'Off',
  numbered: (words: string, n: number) => (words === '' ? `Track ${n}` : `${words} (track ${n})`),
  onlyInVLC: (label: string) => `${label} (only in VLC)`,
  noDecoder: 'This browser cannot decode this audio track. Open the film in VLC to hear it.',
  audioNow: (label: string) => `Audio: ${label}`,
  subtitlesNow: (label: string) => `Subtitles: ${label}`,
  forced: (words: string) => (words === '' ? 'Forced' : `${words} (forced)`),
  pictures: 'These subtitles are pictures. Their size and colour cannot be changed.',
  burntIn: 'The server draws these subtitles into the picture, so these settings do not apply.',
  unreadable: 'This subtitle file has no readable text. Choose other subtitles.',
  settings: 'Size and delay…',
  size: 'Size',
  sizes: { small: 'Small', normal: 'Normal', large: 'Large' },
  colour: 'Colour',
  colours: { white: 'White', yellow: 'Yellow' },
  delay: 'Delay',
  delayed: (n: number) => `${n > 0 ? '+' : ''}${n.toFixed(2)} s`,
  second: playerTexts.skippedBy,
  secondEarlier: '−1 s: subtitles earlier',
  secondLater: '+1 s: subtitles later',
  chapters: 'Chapters',
  chapter: (n: number) => `Chapter ${n}`,
  choose: 'Audio and subtitles…',
  keptForSeries: 'Your choice applies to the whole series, on all your devices.',
  keptForFolder: 'This browser uses your choice for all films in this folder.',
  noSubtitles: 'This film has no subtitles. Add a file with the film’s name and the ending .srt.',
}

export const externalTexts = {
  vlc: 'Open in VLC',
  copyLink: 'Copy stream link',
  linkCopied: 'Copied the link. Any player can open it without a login, for at least four hours.',
  playlistSaved: 'Saved a playlist. Open it in VLC: a browser cannot start VLC on a computer.',
}

export const statsTexts = {
  method: 'Method',
  methods: {
    direct: 'Direct',
    container: 'New container',
    sound: 'Converted sound',
    picture: 'Converted picture',
  },
  otherAudio: 'Direct, with another audio track first',
  reason: 'Reason',
  reasons: {
    fine: 'The browser decodes the file itself',
    'no-picture': 'The browser cannot decode the picture; use VLC',
    'no-sound': 'The browser decodes no sound; use VLC',
    'cannot-decode': 'The browser cannot decode the file; use VLC',
    damaged: playerTexts.trouble.damaged.title,
    'not-converted': 'The server could not convert the film',
    gone: playerTexts.trouble.gone.title,
    missing: playerTexts.trouble.missing.title,
    'no-channel': errorTexts.channelUnavailable.title,
  },
  format: 'Format',
  picture: 'Picture',
  node: 'Node',
  converter: 'Converted by',
  nodeAt: (name: string, site: string) => `${name}, site ${site}`,
  bitrate: 'Bitrate',
  throughput: 'Throughput',
  rate: (bits: number) => `${(bits / 1e6).toFixed(2)} Mbit/s`,
  notLoading: 'not loading now',
  estimated: (rate: string) => `about ${rate}`,
  buffer: 'Buffer',
  seconds: (n: number) => `${n.toFixed(1)} s`,
  dropped: 'Dropped frames',
  of: (n: number, all: number) => `${n} of ${all}`,
  moves: 'Node changes',
  copy: 'Copy',
  copied: 'Copied the stats.',
}

export const photoTexts = {
  controls: 'Photo controls',
  notShown: { title: 'This browser cannot show this photo', text: '' },
  previous: 'Previous photo',
  next: 'Next photo',
  zoomIn: 'Zoom in',
  zoomOut: 'Zoom out',
  slideShow: 'Slide show',
  stopShow: 'Stop the slide show',
  place: (n: number, all: number) => `${n} of ${all}`,
}

export const sleepTexts = {
  menu: (state: string) => `Sleep timer: ${state}`,
  minutes: (n: number) => `${n} min`,
  endOfChapter: 'End of chapter',
  endOfSong: 'End of song',
}
