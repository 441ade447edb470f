import { count } from './count'

export const serverTexts = {
  fine: 'No problems found',
  missing: (address: string, why: string) => `The node at ${address} is missing: ${why}`,
  nodes: (n: number) => count(n, { one: '# node', other: '# nodes' }),
  streams: 'Open streams',
  fromCache: 'From the cache',
  fromTelegram: 'From Telegram',
  rate: (megabytes: number) => `${megabytes.toFixed(1)} MB/s`,
  highest: (value: string) => `Highest value of the last two minutes: ${value}`,
  details: 'Details',
  nodeList: 'Nodes',
  states: {
    alive: 'Running',
    warming: 'Starting',
    suspect: 'Does not answer',
    draining: 'Shutting down',
    gone: 'Stopped',
  },
  leader: 'leader',
  site: (name: string) => `site ${name}`,
  openStreams: (n: number) => count(n, { one: '# stream', other: '# streams' }),
  memory: 'Cache in memory',
  disk: 'Cache on disk',
  used: (used: string, size: string) => `${used} of ${size}`,
  diskUse: {
    read: 'Read by viewers',
    filled: 'Filled ahead',
    kept: 'Kept at home',
    free: 'Free on the disk',
  },
  converter: {
    name: 'Converts films',
    abilities: (encoder: string, pictures: number) =>
      pictures > 0
        ? `${count(pictures, { one: '# picture', other: '# pictures' })} at once, with ${encoder}`
        : 'Only their sound',
    job: (file: number, picture: boolean) =>
      `File ${file}, picture ${picture ? 'converted' : 'copied'}`,
    viewers: (n: number) => count(n, { one: '# viewer', other: '# viewers' }),
  },
  sent: 'Sent since its start',
  percent: (part: number) => `${Math.round(100 * part)} %`,
  diskPaused: 'The disk is full or broken',
  bot: (name: string, main: boolean) => (main ? `@${name} (main)` : `@${name}`),
  connections: (n: number) => count(n, { one: '# connection', other: '# connections' }),
  waits: (time: string) => `Waits ${time} for Telegram`,
  botStates: { connecting: 'Connecting', out: 'Cannot be used' },
  drain: 'Drain',
  drainNamed: (name: string) => `Drain ${name}`,
  drainTitle: (name: string) => `Drain ${name}?`,
  drainText:
    'The node accepts no new streams and then stops. Films continue at the other nodes. You must start it again on its machine.',
  drainLeader: 'This node leads. Only with PostgreSQL can another node take over the library.',
  jobs: 'Jobs',
  waitingJobs: (n: number) => count(n, { one: '# job is waiting', other: '# jobs are waiting' }),
  jobsUnknown: 'No leader reports its jobs',
  jobKinds: (replies: number, deletions: number, thumbnails: number) => [
    `Replies ${replies}`,
    `Deletions ${deletions}`,
    `Thumbnails ${thumbnails}`,
  ],
  events: 'Recent events',
}
