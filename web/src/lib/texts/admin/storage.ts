import { count } from './count'

const files = (n: number) => count(n, { one: '# file', other: '# files' })

export const safetyTexts = {
  title: 'Copies at home',
  hint: 'Telegram can end a channel at any time. A file with a copy on your nodes’ disks outlives that.',
  files,
  atHome: (n: number, all: number) =>
    `${count(n, { one: '#', other: '#' })} of ${files(all)} at home`,
  bytes: (atHome: string, all: string) => `${atHome} of ${all}`,
  roomNeeded: (size: string) => `The rest would need ${size}`,
  backupOn: (nodes: string[]) => `The newest backup is also on ${nodes.join(', ')}`,
  noBackup: 'No node has a copy of the newest backup yet',
  backupHint: 'With the recovery key, such a copy restores the library without the channel.',
  irreplaceable: 'Photos and home videos cannot be bought again',
  keepNamed: (name: string) => `Keep at home: ${name}`,
}

export const moveTexts = {
  title: 'Storage channel',
  hint: 'The library can move to a new channel, also from a deleted one. Progress, shares and links stay.',
  open: 'Move to a new channel',
  steps: (bot = 'the bot') => [
    'In Telegram, create a new private channel.',
    `Add ${bot} as an administrator that may post, edit and delete messages. Add your helper bots too, if you have any.`,
    'The channel then appears here. Press “Continue” to see what will happen.',
  ],
  choose: 'Continue',
  chooseNamed: (title: string) => `Continue with ${title}`,

  question: (title: string) => `Move the library to “${title}”?`,
  promise:
    'Films keep playing, your recovery key stays valid, and nothing is deleted in the old channel. The library cannot move back to it.',
  fates: {
    reposted: (n: number) => `${files(n)} will be posted again`,
    from_home: (n: number) => `${files(n)} will be sent from home`,
    lost: (n: number) => `${files(n)} will be missing`,
  },
  fateHints: {
    reposted: 'Nothing has to be uploaded',
    from_home: 'This takes as long as an upload',
    lost: 'Until you upload the originals',
  },
  addBotFirst:
    'If the old channel still exists, first add the bot to it again. Its files then move too.',
  start: 'Move',

  moving: 'The library is moving',
  done: 'The library has moved',
  moved: (n: number) => `${files(n)} moved`,
  left: (n: number) => count(n, { one: '# left', other: '# left' }),
  lost: (n: number) => count(n, { one: '# lost', other: '# lost' }),
  mayLeave: 'You can close this page. The move also continues after a restart.',
  backingUp: 'The move ends when the new channel has a backup.',
  everybodysList:
    'Each person finds their lost files under Settings, At home. On the server, `teleplay move` lists all.',
}
