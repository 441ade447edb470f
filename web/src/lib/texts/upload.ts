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
    all === 0
      ? 'Nothing to upload'
      : `${count(done, { other: '#' })} of ${count(all, { one: '# file', other: '# files' })} uploaded`,
  checking: (n: number) =>
    count(n, {
      one: 'Comparing # file with your library…',
      other: 'Comparing # files with your library…',
    }),
  skipped: {
    present: (n: number) =>
      count(n, {
        one: '# file is already in your library.',
        other: '# files are already in your library.',
      }),
    deleted: (n: number) =>
      count(n, {
        one: '# file was skipped, because it was deleted from your library.',
        other: '# files were skipped, because they were deleted from your library.',
      }),
    skipped: (n: number) =>
      count(n, { one: '# changed file was skipped.', other: '# changed files were skipped.' }),
    elsewhere: (n: number) =>
      count(n, {
        one: 'Another tab is uploading # file.',
        other: 'Another tab is uploading # files.',
      }),
  },
  uploadAnyway: 'Upload anyway',
  changed: (n: number) =>
    count(n, {
      one: '# file differs from the one in your library. If you replace it, the old file goes to the trash.',
      other:
        '# files differ from those in your library. If you replace them, the old files go to the trash.',
    }),
  stays: (n: number) =>
    count(n, {
      one: '# file has the same name as a file of another person. If you upload it, both are kept.',
      other:
        '# files have the same names as files of other people. If you upload them, all are kept.',
    }),
  doubtful: (n: number) =>
    count(n, {
      one: 'It is not safe to replace the old version of # file. Keep both, unless you are sure.',
      other:
        'It is not safe to replace the old versions of # files. Keep both, unless you are sure.',
    }),
  doubts: {
    zeros: 'It is mostly zeros, so it may be damaged.',
    smaller: 'It is much smaller than the old file, so it may be damaged.',
    same_date: 'It differs although its date is the same, so it may be damaged.',
    other_login: 'The old file came from another device or login, so it may be another file.',
    last_copy: 'Telegram no longer has the old file, so its last copy may be at home.',
    no_trash: 'This server has no trash, so the old file would be deleted for good.',
  },
  replace: 'Replace',
  replaceAnyway: 'Replace anyway',
  keepBoth: 'Keep both',
  skip: 'Skip',
  speed: (size: string, time: string) => `${size}/s · ${time} left`,
  more: (n: number) => count(n, { other: '# more' }),
  states: {
    waiting: (_, size) => `Waiting · ${size}`,
    sending: (sent, size) => `${sent} of ${size}`,
    changed: (_, size) => `Changed · ${size}`,
    deleted: (_, size) => `Deleted earlier · ${size}`,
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
  tooLarge: (size: string, most: string) =>
    `This file is too large (${size}). The server takes files of up to ${most}.`,
  lost: 'Telegram has lost a part of this file several times. Try again later.',
  empty: 'This file is empty. Telegram stores no empty files.',
  unreadable: 'This file cannot be read. It may have been moved or changed. Choose it again.',
  noFiles: 'This folder has no files to upload.',
  tooMany: (n: number) =>
    count(n, {
      other:
        'You have chosen more than # files. Choose fewer at a time, or use the command teleplay upload.',
    }),
}
