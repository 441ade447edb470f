import { isolate } from '../language/isolate'
import { plural, t, tIn } from '../language/translate'
import type { What } from './values'

export const cardTexts = {
  files: (n: number) => plural(n, '{count} file', '{count} files'),
  // Translators: said of a folder.
  emptyFolder: t('Empty'),
  // Translators: names the person who has shared a folder.
  from: (person: string) => t('from {person}', { person }),
  // Translators: said of a folder that other people can see.
  shared: t('Shared'),
  seasons: (n: number) => plural(n, '{count} season', '{count} seasons'),
  episodes: (n: number) => plural(n, '{count} episode', '{count} episodes'),
  left: (minutes: number) =>
    minutes < 60
      ? t('{minutes} min left', { minutes })
      : t('{hours} h {minutes} min left', {
          hours: Math.floor(minutes / 60),
          minutes: minutes % 60,
        }),
  // Translators: a mark on a film or an episode, and the filter for this mark.
  watched: t('Watched'),
  // Translators: a mark on a film, a song or a file.
  favourite: t('Favourite'),
  select: (name: string) => t('Select {name}', { name }),
  actions: (what: What) =>
    typeof what === 'string'
      ? t('Actions for {name}', { name: what })
      : plural(what, 'Actions for {count} item', 'Actions for {count} items'),
  drag: (name: string) => t('Drag {name}', { name }),
  loading: t('Loading'),
}

export const listTexts = {
  items: t('Items'),
  count: (n: number) => plural(n, '{count} item', '{count} items'),
  loading: t('Loading the library'),
  stale: t('This list may be out of date.'),
  // Translators: the path of the open folder, for screen readers.
  breadcrumb: t('Breadcrumb'),
  folders: t('Folders'),
  // Translators: counts the folders or files that are not shown.
  moreFolders: (n: number) => plural(n, '{count} more', '{count} more'),
  // Translators: {order} is a choice of the menu, such as Newest.
  sort: (order: string) => t('Sort: {order}', { order }),
  // Translators: the order of a search's results.
  bestMatch: t('Best match'),
  sorts: {
    new: t('Newest'),
    old: t('Oldest'),
    taken: t('Date taken'),
    // Translators: of a file, a folder or a list.
    name: t('Name'),
    size: t('Largest'),
    length: t('Longest'),
    watched: t('Last watched'),
  },
  // Translators: a noun: the menu that chooses between grid and list.
  view: t('View'),
  views: { grid: t('Grid'), list: t('List') },
  densities: {
    small: tIn('size of cards', 'Small'),
    medium: tIn('size of cards', 'Medium'),
    large: tIn('size of cards', 'Large'),
  },
  // Translators: a noun.
  filter: t('Filter'),
  filters: t('Filters'),
  type: t('Type'),
  anyType: t('Any type'),
  types: { video: t('Videos'), audio: t('Music'), image: t('Photos'), document: t('Documents') },
  watched: t('Watched'),
  anyWatched: t('Watched or not'),
  watchedStates: { yes: t('Already watched'), no: t('Not watched') },
  size: t('Size'),
  anySize: t('Any size'),
  sizes: { small: t('Under 100 MB'), medium: t('100 MB to 1 GB'), large: t('Over 1 GB') },
  folder: t('Folder'),
  anyFolder: t('All folders'),
  searchIn: t('Search in which folder?'),
  favourites: t('Favourites'),
  chosen: (filter: string, value: string) => `${filter}: ${isolate(value)}`,
  clearFilters: t('Clear filters'),
  // Translators: the selected files and folders.
  selection: t('Selection'),
  selected: (n: number) => plural(n, '{count} selected', '{count} selected'),
  onlyLoaded: t('Only the titles that have been loaded are selected.'),
  selectionLimit: (n: number) =>
    plural(
      n,
      'Only the first {count} file can be selected.',
      'Only the first {count} files can be selected.',
    ),
  dragging: (what: What) =>
    typeof what === 'string'
      ? t('Moving “{name}”. Choose a folder with Tab and press Enter. Escape cancels.', {
          name: what,
        })
      : plural(
          what,
          'Moving {count} item. Choose a folder with Tab and press Enter. Escape cancels.',
          'Moving {count} items. Choose a folder with Tab and press Enter. Escape cancels.',
        ),
  noDropTarget: t('There is no folder on the screen to move this to.'),
}

export const emptyTexts = {
  library: t('Your library is empty'),
  nothingToWatch: t('Nothing to watch yet'),
  folder: t('Nothing in this folder yet'),
  openBot: (bot: string) => t('Open {bot}', { bot }),
  sendFirst: (bot?: string) =>
    bot
      ? t(
          'If your films are in a Telegram channel already, attach it. You can also send any file to {bot}, or drop files on this page.',
          { bot },
        )
      : t(
          'If your films are in a Telegram channel already, attach it. You can also send any file to the bot, or drop files on this page.',
        ),
  sendAndMove: (bot?: string) =>
    bot
      ? t('Drop files on this page, or send them to {bot} and move them here.', { bot })
      : t('Drop files on this page, or send them to the bot and move them here.'),
  postsAppear: t('The files of the channel appear here.'),
  ownerAdds: (person: string) => t('Files that {person} adds appear here.', { person }),
  filtered: t('No file matches these filters'),
  favourites: t('No favourites yet'),
  favouritesHint: t(
    'Open the menu of a film, a series, an album or a file, and choose “Add to favourites”.',
  ),
  photos: t('No photos yet'),
  photosHint: t('Drop photos on this page, or send them to the bot.'),
  folderGone: t('This folder is not here any more'),
  folderGoneHint: t('It may be in the trash, or no longer shared with you.'),
}

export const homeTexts = {
  watchLater: t('Watch later'),
  continueWatching: t('Continue watching'),
  // Translators: the row with the next episode of each series.
  nextUp: t('Next up'),
  atHomePlays: t('What is at home still plays. Everything else returns with the connection.'),
  nothingAtHome: t(
    'No film is completely at home. Your library plays again when the connection is back.',
  ),
  recent: t('Recently added'),
  shared: t('Shared with me'),
  favourites: t('Favourites'),
  films: t('New films'),
  // Translators: plural.
  series: t('New series'),
  albums: t('New albums'),
  books: t('New audiobooks'),
  scrollLeft: t('Scroll left'),
  scrollRight: t('Scroll right'),
  all: t('See all'),
  // Translators: {row} is the heading of a row, such as New films.
  allOf: (row: string) => t('See all: {row}', { row }),
}

export const seriesTexts = {
  open: t('All seasons'),
  // Translators: counts episodes.
  watched: (n: number) => plural(n, '{count} watched', '{count} watched'),
}

export const searchTexts = {
  field: t('Search the library'),
  start: t('What are you looking for?'),
  startHint: t('Type words from the name of a film, a series, a song or a folder, in any order.'),
  kinds: { film: t('Films'), series: t('Series'), album: t('Albums') },
  files: t('Other results'),
  more: t('Show more'),
  recent: t('Recent searches'),
  // Translators: a button that deletes the recent searches.
  forget: t('Clear'),
  resultsFor: (words: string) => t('Results for “{words}”', { words }),
  none: (words: string) => t('No results for “{words}”', { words }),
  noneHint: t('Check the spelling, or try fewer words.'),
  noneFilteredHint: t('Check the spelling, try fewer words, or clear the filters.'),
}

export const dialogTexts = {
  name: t('Name'),
  create: t('Create'),
  createAndMove: t('Create and move'),
  renameFile: t('Rename file'),
  renameFolder: t('Rename folder'),
  rename: t('Rename'),
  fileNameTaken: t('This folder has a file with this name already. Choose another name.'),
  moveTitle: (what: What) =>
    typeof what === 'string'
      ? t('Move “{name}” to which folder?', { name: what })
      : plural(what, 'Move {count} item to which folder?', 'Move {count} items to which folder?'),
  findFolder: t('Find a folder'),
  currentFolder: t('current folder'),
  createNamed: (name: string) => t('New folder “{name}”', { name }),
  moreFolders: t('There are more folders. Type a name to find one.'),
  giveTitle: (what: What, person: string) =>
    typeof what === 'string'
      ? t('Give “{name}” to {person}?', { name: what, person })
      : plural(what, 'Give {count} item to {person}?', 'Give {count} items to {person}?', {
          person,
        }),
  giveText: (folder: string, person: string) =>
    t(
      'Everything in “{folder}” belongs to {person}. After the move, only {person} can rename, move or delete it.',
      { folder, person },
    ),
  move: t('Move'),
  separateTitle: (name: string) => t('Separate “{name}”?', { name }),
  separateText: t(
    'This file was joined from pieces that were sent to the bot. Each piece becomes a file again. This cannot be undone.',
  ),
  // Translators: a verb.
  separate: t('Separate'),
  deleteTitle: (what: What) =>
    typeof what === 'string'
      ? t('Delete “{name}”?', { name: what })
      : plural(what, 'Delete {count} item?', 'Delete {count} items?'),
  wholeWorks: t('This deletes every version, episode, song and extra, in all folders.'),
  withCompanions: t('Any related subtitles, artwork and NFO files are deleted too.'),
  toTrash: t('Move to trash'),
  forGood: t('Delete for good'),
  goesToTrash: (files: number, days: number) =>
    files === 0
      ? plural(
          days,
          'It goes to the trash for {count} day.',
          'It goes to the trash for {count} days.',
        )
      : `${plural(files, '{count} file goes to the trash.', '{count} files go to the trash.')} ${plural(days, 'Deleted files stay there for {count} day.', 'Deleted files stay there for {count} days.')}`,
  goesForGood: (n: number) =>
    n === 0
      ? t('It is deleted for good. This cannot be undone.')
      : plural(
          n,
          '{count} file is deleted for good. This cannot be undone.',
          '{count} files are deleted for good. This cannot be undone.',
        ),
  shareTitle: (name: string) => t('Share “{name}”', { name }),
  shareText: t(
    'The folder appears in their library. Everybody has their own progress and favourites.',
  ),
  everybody: t('Everybody'),
  // Translators: stands for the name of somebody who may no longer use the library.
  removedPerson: t('A removed person'),
  nobodyElse: t(
    'Nobody else uses this library yet. People appear here once they have sent {command} to the bot and are allowed.',
    { command: '/start' },
  ),
  rights: { none: t('No access'), view: t('Can watch'), add: t('Can add') },
  // Translators: this person has the same right as everybody.
  likeAll: t('Like everybody'),
  // Translators: this person has the same right as in the folder {name}, which contains this one.
  likeFolder: (name: string) => t('As in “{name}”', { name }),
  // Translators: {like} is "Like everybody" or "As in “Films”". This person can still watch when that share ends.
  atLeastView: (like: string) => t('{like}, but can always watch', { like }),
  save: t('Save'),
  facts: {
    name: t('File name'),
    folder: t('Folder'),
    size: t('Size'),
    // Translators: how long a film or a song plays.
    length: t('Length'),
    // Translators: stands before a resolution, such as 1920 × 1080.
    picture: t('Picture'),
    type: t('Type'),
    // Translators: stands before the date of a photo.
    taken: t('Taken'),
    artist: t('Artist'),
    album: t('Album'),
    // Translators: stands before a date.
    added: t('Added'),
  },
}
