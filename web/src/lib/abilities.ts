import { isWebKit, matchesMedia } from './device'

/** The words of `can`, each with the types of which a browser must know one. */
const TYPES = {
  mp4: ['video/mp4'],
  webm: ['video/webm'],
  mkv: ['video/x-matroska', 'video/matroska'],
  h264: inMP4('avc1.640028'),
  'h264-10': inMP4('avc1.6e0028'),
  hevc: inMP4('hvc1.1.6.L120.90'),
  'hevc-10': inMP4('hvc1.2.4.L120.90'),
  av1: inMP4('av01.0.08M.08'),
  'av1-10': inMP4('av01.0.08M.10'),
  vp9: ['video/webm; codecs="vp9"', ...inMP4('vp09.00.40.08')],
  'vp9-10': inMP4('vp09.02.40.10'),
  vp8: ['video/webm; codecs="vp8"'],
  aac: inMP4('mp4a.40.2'),
  mp3: ['audio/mpeg'],
  opus: ['audio/webm; codecs="opus"'],
  vorbis: ['audio/webm; codecs="vorbis"'],
  flac: ['audio/flac'],
  pcm: ['audio/wav; codecs="1"'],
  ac3: inMP4('ac-3'),
  eac3: inMP4('ec-3'),
  dts: inMP4('dtsc'),
  truehd: inMP4('mlpa'),
  'dolby-vision': inMP4('dvh1.05.06'),
}

function inMP4(codec: string): string[] {
  return [`video/mp4; codecs="${codec}"`]
}

const knows = (type: string) => document.createElement('video').canPlayType(type) !== ''
const isFirefox = () => navigator.userAgent.includes('Firefox/')

/** Reports whether this browser says that it plays a container or a codec. It may be wrong. */
export function plays(word: keyof typeof TYPES): boolean {
  // Firefox reads a whole Matroska file before it plays it.
  return TYPES[word].some(knows) && !(word === 'mkv' && isFirefox())
}

/** Returns what plays HLS here. Safari's own player can send a film to a television. */
export function hlsPlayer(): 'browser' | 'library' | undefined {
  const hasSource = 'MediaSource' in window
  const own = knows('application/vnd.apple.mpegurl')
  if (own && (!hasSource || 'WebKitPlaybackTargetAvailabilityEvent' in window)) return 'browser'
  return hasSource ? 'library' : undefined
}

/** After libpgs has failed, nodes draw PGS subtitles into the picture until the page is closed. */
export const pgs = { failed: false }

/** An iPhone shows nothing on top of a film that fills its screen. */
export const drawsPGS = () =>
  !pgs.failed &&
  (document.fullscreenEnabled || !('webkitEnterFullscreen' in HTMLVideoElement.prototype))

/** Returns the parameter `can` of a plan. The speakers take time to ask, so only `withSpeakers` does. */
export function abilities(withSpeakers: boolean): string {
  const words = Object.keys(TYPES) as (keyof typeof TYPES)[]
  const others = {
    'slow-mkv': isFirefox() && TYPES.mkv.some(knows),
    pgs: drawsPGS(),
    hls: hlsPlayer(),
    // With other times in the segments, WebKitGTK shows a still picture.
    'zero-segments': isWebKit() && hlsPlayer(),
    hdr: showsHDR(),
    surround: withSpeakers && hasSurround(),
  }
  const more = Object.entries(others).flatMap(([word, has]) => (has ? [word] : []))
  return [...words.filter(plays), ...more].join(',')
}

/** Chromium and Safari map HDR to an ordinary screen, since about the versions that know this query. */
function showsHDR(): boolean {
  const range = isFirefox() ? '(video-dynamic-range: high)' : '(dynamic-range: standard)'
  return matchesMedia(range)
}

function hasSurround(): boolean {
  try {
    const context = new AudioContext()
    const channels = context.destination.maxChannelCount
    void context.close()
    return channels > 2
  } catch {
    return false
  }
}
