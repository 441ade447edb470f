import { ask } from '@/lib/request'

// These calls exist only while a node is not set up, so they are not in the API's contract.
// The server writes all questions: see package setup in cmd/teleplay.

/** The present step of the set-up. */
export interface Step {
  step: number
  steps: number
  /** One line for each finished step. */
  results: string[]
  saved: boolean
  /** After the last step: the key of a login link for the administrator. */
  login_key?: string
  title: string
  /** An introduction, then the instructions in their order. */
  text: string[] | null
  link?: { label: string; url: string }
  fields?: { name: string; label: string; value: string }[]
  choices?: { value: string; label: string }[]
  waiting?: string
  button?: string
  warning?: string
  /** Lines about what was done. Those that begin with a space are details. */
  report?: string[]
  /** An answer in place of the fields or choices. */
  other?: { value: string; label: string }
  /** That answer is the recommended one. */
  other_first?: boolean
  /** The question may still change, so the page reads it again. */
  changing?: boolean
  no_back?: boolean
  /** The progress of an answer that the server tests in the background. */
  working?: string
  /** Why such an answer has failed. */
  problem?: string
}

export interface Answer {
  values?: Record<string, string>
  choice?: string
}

/** The test of an answer may wait for Telegram. */
const WITHIN = 120_000

async function request(name: string, body?: object): Promise<unknown> {
  const post = {
    method: 'POST',
    headers: { 'Content-Type': 'application/json' },
    body: JSON.stringify(body),
  }
  const response = await ask(`/api/setup/${name}`, body ? post : {}, { home: true, within: WITHIN })
  return response.json()
}

/** Makes this browser the only one that may use the set-up. */
export const open = (secret: { key: string } | { code: string }) => request('open', secret)
export const readStep = () => request('step') as Promise<Step>
export const answer = (step: number, given: Answer) =>
  request('answer', { step, ...given }) as Promise<Step>
/** Returns to the step before, or stops the test that runs in the background. */
export const goBack = (step: number) => request('back', { step }) as Promise<Step>
/** The report for the developers, as text. */
export const readReport = () => ask('/api/setup/report', {}, { home: true })
