const ownCache = (node: string) => `${node} had the bytes in its own cache.`

export const tourTexts = {
  title: 'Four things to try',
  simulated: ({ rtt, downlink }: { rtt: string; downlink: number }) =>
    `Real nodes run on this machine. Telegram is simulated, with a round trip of ${rtt.replace(/(?=m?s$)/, ' ')}` +
    (downlink > 0 ? ` and a line of ${(downlink * 8) / 1e6} Mbit/s.` : '.'),
  simulatedShort: 'Telegram is simulated. In this tour the nodes fetch only what you play.',
  busy: 'One moment…',
  seek: {
    title: 'Seek anywhere',
    text: 'A film of 30 minutes and over 500 MB is stored in Telegram. See how long a seek takes, and where its bytes come from.',
    begin: 'Play and seek',
    undo: 'Forget my place',
  },
  seekHint: 'Click anywhere on the timeline, too. All nodes share what one of them has fetched.',
  seekTook: (place: string, ms: number) => `${place} in ${Math.round(ms)} ms`,
  sources: {
    telegram: (node: string) => `${node} got the bytes from Telegram.`,
    node: (node: string) => `${node} got the bytes from another node’s cache.`,
    disk: ownCache,
    '': ownCache,
  },
  fromBrowser: 'No node reports a request for it. The browser had the bytes.',
  seekAgain: 'Seek again',
  nextNode: 'Change the node',
  follower: (name: string) => ({
    title: 'Lose a machine',
    text: `The film plays from ${name}, which is then killed as if by a power cut. Another node takes over.`,
    begin: `Stop ${name}`,
    undo: `Start ${name} again`,
    sends: `${name} sends this film. It will be killed in a few seconds.`,
    elsewhere: `This page cannot play from ${name}, so nothing was stopped. Reload Home, and try again.`,
    killed: `${name} is dead. Now the film jumps ten minutes ahead, past all that the browser has loaded.`,
  }),
  continues: (node: string) => `The film continues from ${node}.`,
  stood: (ms: number) => `The picture froze for ${(ms / 1000).toFixed(1)} s, including the jump.`,
  telegram: {
    title: 'Lose the internet',
    text: 'Telegram is cut off. A film that is kept at home plays all the same.',
    begin: 'Cut Telegram off',
    undo: 'Reconnect',
  },
  cutOff: 'Telegram is cut off',
  cutOffHint: 'No node reaches Telegram now. Films that are at home play from the nodes’ disks.',
  channel: {
    title: 'Attach a channel',
    text: 'The channel “Film Club” has films with untidy names. It becomes a folder with proper titles, and nothing is copied.',
    begin: 'Attach Film Club',
    undo: 'Detach it',
  },
}
