import { count } from './count'

const files = (n: number) => count(n, { one: '# file', other: '# files' })
const items = (n: number) => count(n, { one: '# item', other: '# items' })

export const cardTexts = {
  files,
  emptyFolder: 'Empty',
  from: (owner: string) => `from ${owner}`,
  shared: 'Shared',
  seasons: (n: number) => count(n, { one: '# season', other: '# seasons' }),
  episodes: (n: number) => count(n, { one: '# episode', other: '# episodes' }),
  left: (minutes: number) =>
    minutes < 60 ? `${minutes} min left` : `${Math.floor(minutes / 60)} h ${minutes % 60} min left`,
  watched: 'Watched',
  favourite: 'Favourite',
  select: (name: string) => `Select ${name}`,
  actions: (name: string) => `Actions for ${name}`,
  drag: (name: string) => `Drag ${name}`,
  loading: 'Loading',
}

export const listTexts = {
  items: 'Items',
  count: items,
  loading: 'Loading the library',
  stale: 'This list may be out of date.',
  breadcrumb: 'Breadcrumb',
  folders: 'Folders',
  moreFolders: (n: number) => count(n, { other: '# more' }),
  sort: (order: string) => `Sort: ${order}`,
  sorts: {
    new: 'Newest',
    old: 'Oldest',
    taken: 'Date taken',
    name: 'Name',
    size: 'Largest',
    length: 'Longest',
    watched: 'Last watched',
  },
  view: 'View',
  views: { grid: 'Grid', list: 'List' },
  densities: { small: 'Small', medium: 'Medium', large: 'Large' },
  filter: 'Filter',
  filters: 'Filters',
  type: 'Type',
  anyType: 'Any type',
  types: { video: 'Videos', audio: 'Music', image: 'Photos', document: 'Documents' },
  watched: 'Watched',
  anyWatched: 'Watched or not',
  watchedStates: { yes: 'Already watched', no: 'Not watched' },
  size: 'Size',
  anySize: 'Any size',
  sizes: { small: 'Under 100 MB', medium: '100 MB to 1 GB', large: 'Over 1 GB' },
  folder: 'Folder',
  anyFolder: 'All folders',
  searchIn: 'Search in which folder?',
  favourites: 'Favourites',
  chosen: (filter: string, value: string) => `${filter}: ${value}`,
  clearFilters: 'Clear filters',
  selection: 'Selection',
  selected: (n: number) => count(n, { other: '# selected' }),
  onlyLoaded: 'Only the titles that have been loaded are selected.',
  selectionLimit: (n: number) => count(n, { other: 'Only the first # files can be selected.' }),
  dragging: (what: string) =>
    `Moving ${what}. Choose a folder with Tab and press Enter. Escape cancels.`,
  noDropTarget: 'There is no folder on the screen to move this to.',
}

export const emptyTexts = {
  library: 'Your library is empty',
  nothingToWatch: 'Nothing to watch yet',
  folder: 'Nothing in this folder yet',
  openBot: (bot: string) => `Open ${bot}`,
  sendFirst: (bot: string) =>
    `If your films are in a Telegram channel already, attach it. You can also send any file to ${bot}, or drop files on this page.`,
  sendAndMove: (bot: string) =>
    `Drop files on this page, or send them to ${bot} and move them here.`,
  postsAppear: 'The files of the channel appear here.',
  ownerAdds: (owner: string) => `Files that ${owner} adds appear here.`,
  filtered: 'No file matches these filters',
  favourites: 'No favourites yet',
  favouritesHint:
    'Open the menu of a film, a series, an album or a file, and choose “Add to favourites”.',
  photos: 'No photos yet',
  photosHint: 'Drop photos on this page, or send them to the bot.',
  folderGone: 'This folder is not here any more',
  folderGoneHint: 'It may be in the trash, or no longer shared with you.',
}

export const homeTexts = {
  watchLater: 'Watch later',
  continueWatching: 'Continue watching',
  nextUp: 'Next up',
  atHomePlays: 'What is at home still plays. Everything else returns with the connection.',
  nothingAtHome:
    'No film is completely at home. Your library plays again when the connection is back.',
  recent: 'Recently added',
  shared: 'Shared with me',
  favourites: 'Favourites',
  films: 'New films',
  series: 'New series',
  albums: 'New albums',
  scrollLeft: 'Scroll left',
  scrollRight: 'Scroll right',
  all: 'See all',
  allOf: (row: string) => `See all: ${row}`,
}

export const seriesTexts = {
  open: 'All seasons',
  watched: (n: number) => count(n, { other: '# watched' }),
}

export const searchTexts = {
  field: 'Search the library',
  start: 'What are you looking for?',
  startHint: 'Type words from the name of a film, a series, a song or a folder, in any order.',
  kinds: { film: 'Films', series: 'Series', album: 'Albums' },
  files: 'Other results',
  allFiles: (n: number) => `Show all ${files(n)}`,
  recent: 'Recent searches',
  forget: 'Clear',
  resultsFor: (words: string) => `Results for “${words}”`,
  none: (words: string) => `No results for “${words}”`,
  noneHint: 'Check the spelling, or try fewer words.',
  noneFilteredHint: 'Check the spelling, try fewer words, or clear the filters.',
}

export const commandTexts = {
  open: 'Open',
  openFolder: 'Show its files',
  play: 'Play',
  select: 'Select',
  favourite: 'Add to favourites',
  addToList: 'Add to list…',
  unfavourite: 'Remove from favourites',
  watched: 'Mark as watched',
  unwatched: 'Mark as not watched',
  forgetPosition: 'Remove from Continue watching',
  dismissNext: 'Remove from Next up',
  rename: 'Rename',
  move: 'Move to…',
  moveToFolder: 'Move to a folder…',
  deleteFromLibrary: 'Delete from the library',
  share: 'Share…',
  sharing: 'Share',
  shareWithPeople: 'Share with people…',
  publicLink: 'Public link…',
  playNext: 'Play next',
  addToQueue: 'Add to the queue',
  showFolder: 'Show in its folder',
  copyLink: 'Copy link',
  download: 'Download',
  details: 'Details',
  separate: 'Separate into pieces…',
  delete: 'Delete',
  leave: 'Remove from my library',
  newFolder: 'New folder',
  shareFolder: 'Share this folder…',
  selectAll: 'Select all',
  selectNone: 'Clear the selection',
  grid: 'Show as a grid',
  list: 'Show as a list',
  undo: 'Undo',
  search: 'Search',
  goTo: (screen: string) => `Go to ${screen}`,
  palette: 'All commands',
  help: 'Keyboard shortcuts',
  groups: { item: 'Files and folders', list: 'Lists', app: 'Everywhere' },
  findCommand: 'Command or folder',
  noCommand: 'No command or folder has this name.',
  listKeys:
    'Arrows, Home and End move through a list; with Shift they select. A capital letter jumps to a name. On a remote, hold OK for the menu.',
}

export const dialogTexts = {
  quoted: (name: string) => `“${name}”`,
  items,
  name: 'Name',
  create: 'Create',
  createAndMove: 'Create and move',
  renameFile: 'Rename file',
  renameFolder: 'Rename folder',
  rename: 'Rename',
  moveTitle: (what: string) => `Move ${what} to which folder?`,
  findFolder: 'Find a folder',
  currentFolder: 'current folder',
  createNamed: (name: string) => `New folder “${name}”`,
  moreFolders: 'There are more folders. Type a name to find one.',
  giveTitle: (what: string, owner: string) => `Give ${what} to ${owner}?`,
  giveText: (folder: string, owner: string) =>
    `Everything in “${folder}” belongs to ${owner}. After the move, only ${owner} can rename, move or delete it.`,
  move: 'Move',
  separateTitle: (what: string) => `Separate ${what}?`,
  separateText:
    'This file was joined from pieces that were sent to the bot. Each piece becomes a file again. This cannot be undone.',
  separate: 'Separate',
  deleteTitle: (what: string) => `Delete ${what}?`,
  wholeWorks: 'This deletes every version, episode, song and extra, in all folders.',
  toTrash: 'Move to trash',
  forGood: 'Delete for good',
  goesToTrash: (n: number, days: number) =>
    `${n === 0 ? 'It goes' : count(n, { one: '# file goes', other: '# files go' })} to the trash for ${count(days, { one: '# day', other: '# days' })}.`,
  goesForGood: (n: number) =>
    `${n === 0 ? 'It is' : count(n, { one: '# file is', other: '# files are' })} deleted for good. This cannot be undone.`,
  shareTitle: (name: string) => `Share “${name}”`,
  shareText:
    'The folder appears in their library. Everybody has their own progress and favourites.',
  everybody: 'Everybody',
  nobodyElse:
    'Nobody else uses this library yet. People appear here once they have sent /start to the bot and are allowed.',
  rights: { none: 'No access', view: 'Can watch', add: 'Can add' },
  likeAll: 'Like everybody',
  save: 'Save',
  facts: {
    name: 'File name',
    folder: 'Folder',
    size: 'Size',
    length: 'Length',
    picture: 'Picture',
    type: 'Type',
    taken: 'Taken',
    artist: 'Artist',
    album: 'Album',
    added: 'Added',
  },
}

export const toastTexts = {
  undo: 'Undo',
  trashed: (what: string) => `Moved ${what} to the trash.`,
  deleted: (what: string) => `Deleted ${what} for good.`,
  left: (what: string) => `Removed ${what} from your library.`,
  moved: (what: string, folder: string) => `Moved ${what} to ${folder}.`,
  needsItsFolders: (what: string) =>
    `The files of ${what} need their folders to stay together. Move the folders in Library.`,
  separated: (what: string) => `Separated ${what} into its pieces.`,
  restored: (what: string) => `Restored ${what}.`,
  positionForgotten: (what: string) => `Removed ${what} from Continue watching.`,
  nextDismissed: (what: string) => `Removed ${what} from Next up.`,
  shared: (name: string) => `Saved who can see “${name}”.`,
  copied: 'Copied the link. It opens for people who can see this in their library.',
  queued: (n: number) =>
    count(n, { one: 'Added # song to the queue.', other: 'Added # songs to the queue.' }),
  nothingToDownload: 'There are no files to download in this folder.',
  tooManyToDownload: (n: number) => `One download can have at most ${n} files. Select fewer.`,
}

export const trashTexts = {
  kept: (days: number) =>
    count(days, {
      one: 'Deleted files stay here for # day.',
      other: 'Deleted files stay here for # days.',
    }),
  off: 'This library has no trash: deleted files are gone at once.',
  fromBackup:
    'The library was restored from a backup, so the trash may have files that you had taken out of it. What came from the backup stays until you decide: restore what you need, then empty the trash.',
  staysUntilDecided: 'stays until you decide',
  empty: 'The trash is empty',
  emptyIt: 'Empty the trash',
  emptyTitle: 'Empty the trash?',
  emptyText: 'Everything in it is deleted for good. This cannot be undone.',
  deletedOn: (day: string) => `deleted ${day}`,
  replacedOn: (day: string) => `replaced by an upload ${day}`,
  removedOn: (day: string) => `removed from your library ${day}`,
  restore: 'Restore',
  restoreNamed: (name: string) => `Restore ${name}`,
  deleteNamed: (name: string) => `Delete ${name} for good`,
  previous: 'Previous page',
  next: 'Next page',
}

export const duplicateTexts = {
  explained: 'These files were sent to the bot more than once.',
  none: 'No duplicates',
  noneHint: 'Each file is in your library only once.',
  copies: (n: number) => count(n, { other: '# copies' }),
  keep: 'Keep only this',
  keepNamed: (name: string, folder: string) => `Keep only this: ${name} in ${folder}`,
  keepOldest: 'Keep the oldest of each',
}

export const musicTexts = {
  show: 'Show',
  lists: { albums: 'Albums', artists: 'Artists' },
  albums: (n: number) => count(n, { one: '# album', other: '# albums' }),
  artists: (n: number) => count(n, { one: '# artist', other: '# artists' }),
  songs: (n: number) => count(n, { one: '# song', other: '# songs' }),
  disc: (n: number) => `Disc ${n}`,
  noneOfArtist: 'No albums by this artist',
  otherSongs: 'Other songs',
  unknownArtist: 'Unknown artist',
  chapters: (n: number) => count(n, { one: '# chapter', other: '# chapters' }),
  chapterList: 'Chapters',
  heard: 'Heard',
  finished: 'Finished',
  songList: 'Songs',
  play: 'Play',
  shuffle: 'Shuffle',
  none: 'No music yet',
  noneHint: 'Drop songs on this page, or send them to the bot. Their tags sort them into albums.',
}

export const linkTexts = {
  title: (name: string) => `Public link to “${name}”`,
  fileHint:
    'Anybody with the link can open and download this file and its subtitles, without a login.',
  folderHint:
    'Anybody with the link can open and download everything in this folder, without a login.',
  life: 'The link works for',
  days: (n: number) => (n === 365 ? '1 year' : count(n, { one: '# day', other: '# days' })),
  password: 'Password (optional)',
  newPassword: 'New password (leave empty for no change)',
  create: 'Create link',
  changeHint: 'The address stays the same. The time counts from now.',
  hidden: 'The address cannot be shown any more, but it still works',
  until: (day: string) => `Works until ${day}`,
  hasPassword: 'with password',
  copy: (name: string) => `Copy the link to ${name}`,
  change: (name: string) => `Change the link to ${name}`,
  revoke: (name: string) => `Revoke the link to ${name}`,
  copied: 'Copied the link.',
  revoked: 'Revoked the link. It no longer opens.',
  list: 'Your public links',
  listHint: 'Anybody who has one of these links can open it without a login.',
  none: 'No public links',
  noneHint: 'Open the menu of a file or a folder and choose “Share”, then “Public link…”.',
}
