import { ApiError } from './api-error'
import { asHeading, asSentence, firstSentence } from './language/sentences'
import { errorTexts } from './texts/common'

/** What a person reads: what happened, what comes next, and the id that finds it in the log. */
export interface ErrorWords {
  title: string
  next: string
  requestId?: string
}

/** Plain words for any failure of a call. */
export function errorWords(error: unknown): ErrorWords {
  if (!(error instanceof ApiError)) return errorTexts.unknown
  return { ...words(error), requestId: error.requestId }
}

/** The same words on one line. */
export function errorLine(error: unknown): string {
  const { title, next } = errorWords(error)
  return `${asSentence(title)} ${next}`
}

function words(error: ApiError): ErrorWords {
  switch (error.code) {
    case 'unreachable':
      return errorTexts.unreachable
    case 'no_telegram':
      return errorTexts.noTelegram
    case 'upstream_busy':
      return errorTexts.telegramBusy(error.retryAfter ?? 10)
    case 'upstream_timeout':
      return errorTexts.telegramSilent
    case 'rate_limited':
    case 'slow_down':
      return errorTexts.tooManyRequests(error.retryAfter ?? 60)
    case 'name_taken':
      return errorTexts.nameTaken
    case 'folder_cycle':
      return errorTexts.folderCycle
    case 'file_missing':
      return errorTexts.fileMissing
    case 'channel_unavailable':
      return errorTexts.channelUnavailable
    case 'no_room':
      return errorTexts.noRoom(error.detail)
    case 'no_leader':
      return withoutLeader(error.detail)
    case 'provider_down':
      return errorTexts.refused(error.detail)
    case 'not_found':
      return errorTexts.notFound
  }
  return error.status >= 500 ? errorTexts.server : errorTexts.refused(error.detail)
}

/** Only the node knows the cause, such as a machine that is off. It is the title if advice follows, because a waiting player shows no more. */
function withoutLeader(detail: string): ErrorWords {
  const cause = firstSentence(detail)
  const next = detail.slice(cause.length).trim()
  return next === '' ? { ...errorTexts.server, next: detail } : { title: asHeading(cause), next }
}
