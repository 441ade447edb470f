import { count } from './count'

type State = (sent: string, size: string) => string

export const uploadTexts = {
  add: 'Add files',
  files: 'Upload files…',
  folder: 'Upload a folder…',
  sendToBot: 'Send to the bot',
  dropInto: (folder: string) => `Drop to upload to ${folder}`,
  uploads: 'Uploads',
  allUploads: 'All uploads',
  summary: (done: number, all: number) =>
    `${done} of ${count(all, { one: '# file', other: '# files' })} uploaded`,
  speed: (size: string, time: string) => `${size}/s · ${time} left`,
  more: (n: number) => count(n, { other: '# more' }),
  states: {
    waiting: (_, size) => `Waiting · ${size}`,
    sending: (sent, size) => `${sent} of ${size}`,
    paused: (sent, size) => `Paused at ${sent} of ${size}`,
    interrupted: (sent, size) =>
      `Stopped at ${sent} of ${size}. Choose this file again to continue.`,
    done: (_, size) => `In your library · ${size}`,
    failed: () => 'Failed',
    refused: () => 'Not uploaded',
  } satisfies Record<string, State>,
  all: 'all uploads',
  pause: (name: string) => `Pause ${name}`,
  resume: (name: string) => `Continue ${name}`,
  retry: (name: string) => `Retry ${name}`,
  cancel: (name: string) => `Cancel ${name}`,
  dismiss: (name: string) => `Remove ${name} from this list`,
  chooseAgain: (name: string) => `Choose ${name} again`,
  show: 'Show the files',
  hide: 'Hide the files',
  close: 'Close the list of uploads',
  waits: (reason: string) => `${reason}. The upload continues automatically.`,
  tooLarge: (size: string, megabytes: number) =>
    `This file has ${size}, but a bot can store at most ${megabytes} MB. With Telegram Premium you can send up to 4 GB to the bot.`,
  empty: 'This file is empty. Telegram stores no empty files.',
  unreadable: 'A file cannot be read. It may have been moved or changed. Choose it again.',
  noFiles: 'There are no files in this folder.',
  tooMany: (n: number) =>
    count(n, { other: 'These are more than # files. Choose fewer at a time.' }),
}
