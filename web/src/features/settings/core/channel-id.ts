import { latinDigits } from '@/lib/language/digits'

/** Telegram's links have a channel's bare number. Its id is this offset minus that number. */
const CHANNEL_OFFSET = -1_000_000_000_000

/** Finds a channel's id in the link of a post, in the address of Telegram's web app, or as it is. */
export function parseChannelId(typed: string): number | undefined {
  const text = latinDigits(typed).trim().replace(/^[−–]/, '-')
  const bare = /^(?:(?:https?:\/\/)?t\.me\/c\/|\S*\/k\/#-)(\d{1,12})(?:[/?]|$)/i.exec(text)
  if (bare) return CHANNEL_OFFSET - Number(bare[1])
  const id = /(?:^|#)(-1\d{12})$/.exec(text)
  return id ? Number(id[1]) : undefined
}
