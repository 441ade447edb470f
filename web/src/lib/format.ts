import { isEnglish, localised } from './language/current'
import { formatNumber } from './language/numbers'
import { plural, t } from './language/translate'
import { commonTexts } from './texts/common'
import type { DayTexts } from './texts/values'

export const sizeUnits = {
  k: (number: string) => t('{number} KB', { number }),
  m: (number: string) => t('{number} MB', { number }),
  g: (number: string) => t('{number} GB', { number }),
  t: (number: string) => t('{number} TB', { number }),
}

/** 1_572_864 → "1.5 MB": counted in 1024s as in Telegram, and as `FormatSize` does for the bot. */
export function formatSize(bytes: number): string {
  if (bytes < 1024) {
    const text = plural(bytes, '{count} byte', '{count} bytes')
    return isEnglish() ? text.replace(',', '') : text
  }
  let unit = sizeUnits.k
  let value = bytes / 1024
  for (const larger of [sizeUnits.m, sizeUnits.g, sizeUnits.t]) {
    if (value < 1023.5) break
    value /= 1024
    unit = larger
  }
  return unit(formatNumber(value, value < 9.95 ? 1 : 0))
}

/** Seconds as a clock: 5 → "0:05", 3725 → "1:02:05". */
export function formatTime(seconds: number): string {
  const whole = Math.max(0, Math.floor(seconds))
  const h = Math.floor(whole / 3600)
  const m = Math.floor((whole % 3600) / 60)
  const s = String(whole % 60).padStart(2, '0')
  return h > 0 ? `${h}:${String(m).padStart(2, '0')}:${s}` : `${m}:${s}`
}

/** Seconds in words for a screen reader: "1 hour 2 minutes 5 seconds". */
export function spokenTime(seconds: number): string {
  const whole = Math.max(0, Math.floor(seconds))
  const parts = [
    [Math.floor(whole / 3600), commonTexts.hours],
    [Math.floor((whole % 3600) / 60), commonTexts.minutes],
    [whole % 60, commonTexts.seconds],
  ] as const
  const said = parts.filter(([n]) => n > 0).map(([n, text]) => text(n))
  return said.length > 0 ? said.join(' ') : commonTexts.seconds(0)
}

const dates = (options: Intl.DateTimeFormatOptions) =>
  localised((locale) => new Intl.DateTimeFormat(locale, options))

const dayFormat = dates({ day: 'numeric', month: 'short' })
const dateFormat = dates({ day: 'numeric', month: 'short', year: 'numeric' })

/** When it was, as people say it: "today", "yesterday", "3 May", "3 May 2024". */
export function formatDay(time: string, now: Date): string {
  return sayDay({ today: t('today'), yesterday: t('yesterday'), on: (date) => date }, time, now)
}

/** Returns the text that fits a day: "Created today", "Created 3 May". */
export function sayDay({ today, yesterday, on }: DayTexts, time: string, now: Date): string {
  const then = new Date(time)
  const days = Math.round((midnight(now) - midnight(then)) / 86_400_000)
  if (days === 0) return today
  if (days === 1 && yesterday) return yesterday
  return on((then.getFullYear() === now.getFullYear() ? dayFormat : dateFormat)().format(then))
}

// In English, the browser's country decides between 12 and 24 hours.
const clockFormat = localised(
  (locale) =>
    new Intl.DateTimeFormat(isEnglish() ? undefined : locale, {
      hour: 'numeric',
      minute: '2-digit',
    }),
)

/** A day with its time: "today, 14:05". */
export function formatMoment(time: string, now: Date): string {
  return `${formatDay(time, now)}, ${clockFormat().format(new Date(time))}`
}

function midnight(time: Date): number {
  return new Date(time.getFullYear(), time.getMonth(), time.getDate()).getTime()
}

const takenDay = { day: 'numeric', month: 'short', year: 'numeric', timeZone: 'UTC' } as const
const takenFormats = {
  month: dates({ ...takenDay, day: undefined, month: 'long' }),
  day: dates(takenDay),
  time: dates({ ...takenDay, hour: '2-digit', minute: '2-digit' }),
}

/** When a photo was taken, by the clock of its camera. */
export function formatTaken(time: string, withTime = false): string {
  return takenFormats[withTime ? 'time' : 'day']().format(new Date(time))
}

/** "July 1998", by the same clock as `formatTaken`. */
export function formatMonth(time: string): string {
  return takenFormats.month().format(new Date(time))
}
