import { formatNumber } from '../language/numbers'
import { t } from '../language/translate'
import { errorTexts } from './common'
import { playerTexts } from './player'

export const statsTexts = {
  method: t('Method'),
  methods: {
    // Translators: the file plays as it is, without conversion.
    direct: t('Direct'),
    container: t('New container'),
    sound: t('Converted sound'),
    picture: t('Converted picture'),
  },
  otherAudio: t('Direct, with another audio track first'),
  reason: t('Reason'),
  reasons: {
    fine: t('The browser decodes the file itself'),
    'no-picture': t('The browser cannot decode the picture; use VLC'),
    'no-sound': t('The browser decodes no sound; use VLC'),
    'cannot-decode': t('The browser cannot decode the file; use VLC'),
    damaged: playerTexts.trouble.damaged.title,
    'not-converted': t('The server could not convert the film'),
    gone: playerTexts.trouble.gone.title,
    missing: playerTexts.trouble.missing.title,
    'no-channel': errorTexts.channelUnavailable.title,
  },
  format: t('Format'),
  picture: t('Picture'),
  // Translators: one of the server's computers.
  node: t('Node'),
  // Translators: stands before the name of a node.
  converter: t('Converted by'),
  // Translators: a site is the place where a node stands, not a website.
  nodeAt: (name: string, site: string) => t('{name}, site {site}', { name, site }),
  bitrate: t('Bitrate'),
  throughput: t('Throughput'),
  rate: (bits: number) => t('{number} Mbit/s', { number: formatNumber(bits / 1e6, 2) }),
  notLoading: t('not loading now'),
  estimated: (bits: number) => t('about {number} Mbit/s', { number: formatNumber(bits / 1e6, 2) }),
  buffer: t('Buffer'),
  seconds: (n: number) => t('{seconds} s', { seconds: formatNumber(n, 1) }),
  dropped: t('Dropped frames'),
  of: (number: number, total: number) => t('{number} of {total}', { number, total }),
  // Translators: how often the player has changed to another node.
  moves: t('Node changes'),
  copy: t('Copy'),
  copied: t('Copied the stats.'),
}
