import { secondsOf, type Span } from './subtitle-windows'

/** An ASS script, as the server writes it: each line has all its fields, in the usual order. */
export interface Script {
  header: string
  dialogues: (Span & { line: string })[]
}

/** What the picture, the device and the person ask of a script. */
export interface Look {
  width: number
  height: number
  /** Dialogue has at least the height `smallest` in pixels, and is then multiplied by `size`. */
  smallest: number
  size: number
  yellow: boolean
  /** Returns the name of a font that the device has. */
  font: (wanted: string) => string
}

/** The positions of fields. The right margin follows the left one. */
const STYLE = { font: 1, size: 2, primary: 3, secondary: 4, left: 19 }
const DIALOGUE = { style: 3, left: 5, text: 9 }
const [WHITE, YELLOW] = ['FFFFFF', '6BE6FF']
/** Each style gets a copy with this ending, for lines without a position. Only those follow the settings. */
const SPOKEN = '{spoken}'
/** Dialogue keeps this part of the picture's width from each side. */
const MARGIN = 0.02
/** Each syllable repeats the tags before it, so a longer text gets no karaoke. */
const LONGEST_SONG_LINE = 4_000

/** Joins the windows of a track. A long dialogue is in several of them. */
export function scriptOf(texts: string[]): Script {
  const parts = texts.map((text) => text.trimEnd().split('\nDialogue: '))
  const dialogues = [...new Set(parts.flatMap((part) => part.slice(1)))].map((line) => {
    const [, start = '', end = ''] = line.split(',', 3)
    return { from: secondsOf(start), to: secondsOf(end), line }
  })
  return { header: parts[0]?.[0] ?? '', dialogues }
}

/** Writes a script for assjs, which knows neither karaoke, nor missing fonts, nor a picture of another shape. */
export function writeScript({ header, dialogues }: Script, look: Look): string {
  const resolution = (axis: string) => Number(RegExp(`PlayRes${axis}: (\\d+)`).exec(header)?.[1])
  const pixel = resolution('Y') / look.height
  const stretch = (look.width * pixel) / resolution('X')
  const setMargins = (fields: string[], left: number, least: number) => {
    for (const i of [left, left + 1])
      fields[i] = String(Math.max(Number(fields[i]) * stretch, least))
  }

  const styles = new Map<string, string[]>()
  const head = header.replace(/\nStyle: ([^\n]*)/g, (_, line: string) => {
    const style = line.split(',')
    style[STYLE.font] = look.font(style[STYLE.font] ?? '')
    const spoken = [`${style[0]}${SPOKEN}`, ...style.slice(1)]
    setMargins(style, STYLE.left, 0)
    setMargins(spoken, STYLE.left, MARGIN * look.width * pixel)
    spoken[STYLE.size] = String(
      Math.max(Number(style[STYLE.size]), look.smallest * pixel) * look.size,
    )
    if (look.yellow && style[STYLE.primary] === `&H00${WHITE}`)
      spoken[STYLE.primary] = `&H00${YELLOW}`
    for (const one of [style, spoken]) styles.set(one[0] ?? '', one)
    return `\nStyle: ${style.join()}\nStyle: ${spoken.join()}`
  })

  const lines = dialogues.map(({ line }) => {
    const fields = line.split(',')
    const text = fields
      .splice(DIALOGUE.text)
      .join()
      .replace(/\\fn([^\\}]*)/g, (_, name: string) => `\\fn${look.font(name)}`)
    const name = [fields[DIALOGUE.style] ?? '', 'Default', ...styles.keys()].find((one) =>
      styles.has(one),
    )
    const style = `${name}${/\\(pos|move|i?clip|p[1-9])/.test(text) ? '' : SPOKEN}`
    fields[DIALOGUE.style] = style
    setMargins(fields, DIALOGUE.left, 0)
    return `Dialogue: ${fields.join()},${withKaraoke(stretched(text, stretch), styles.get(style) ?? [])}`
  })
  return [head, ...lines].join('\n')
}

/** Multiplies each x of positions and drawings. assjs does so itself only for rectangular clips. */
function stretched(text: string, by: number): string {
  const points = (list: string, count = Infinity) => {
    let i = -1
    return list.replace(/-?[\d.]+/g, (n) =>
      ++i % 2 === 0 && i < count ? String(+(+n * by).toFixed(2)) : n,
    )
  }
  return text
    .replace(/\\(pos|org|move)\([^)\\}]*/g, (tag) => points(tag, 4))
    .replace(
      /(clip\((?:\d+,)? *)(m[^)\\}]*)/g,
      (_, tag: string, path: string) => tag + points(path),
    )
    .replace(/(\{[^{}]*\})([^{]*)/g, (all, tags: string, path: string) =>
      /\\p[1-9]/.test(tags) ? tags + points(path) : all,
    )
}

const SYLLABLE = /\\(kf|ko|k|K)([\d.]+)/g

/** Lets each syllable change from the secondary colour to the primary one when it is sung. */
function withKaraoke(text: string, style: string[]): string {
  if (text.search(SYLLABLE) < 0 || text.length > LONGEST_SONG_LINE) return text
  let [start, end, fade] = [0, 0, 0]
  let tags = '\\r'
  const colour = (tag: RegExp, field: number) => tag.exec(tags)?.[1] ?? style[field]?.slice(4)
  return text.replace(/\{[^\\}]*([^}]*)\}/g, (_, block: string) => {
    tags += block.replace(SYLLABLE, (_, kind: string, length: string) => {
      ;[start, end] = [end, end + 10 * +length]
      fade = kind === 'kf' || kind === 'K' ? end - start : 0
      return ''
    })
    // Without a reset, a syllable would inherit the changes of the earlier ones.
    tags = tags.slice(tags.lastIndexOf('\\r'))
    const before = colour(/^.*\\2c&H(\w+)/, STYLE.secondary)
    const after = colour(/^.*\\1?c&H(\w+)/, STYLE.primary)
    return `{${tags}\\c&H${before}&\\t(${start},${start + fade + 1},\\c&H${after}&)}`
  })
}
