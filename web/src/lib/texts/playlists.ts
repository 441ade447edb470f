import { plural, t } from '../language/translate'
import type { What } from './values'

export const playlistTexts = {
  favouriteWorks: t('Series and albums'),
  favouriteFiles: t('Films, songs and other files'),
  newList: t('New list'),
  more: t('Show more'),
  entries: t('Entries'),
  empty: t('This list is empty'),
  emptyHint: t('Open the menu of a film, a series, an album or a song, and choose “Add to list…”.'),
  gone: t('This list is not there'),
  goneHint: t('It was deleted, or it belongs to another profile.'),
  nothingPlays: t('This list has nothing to play.'),
  addTitle: (what: What) =>
    typeof what === 'string'
      ? t('Add “{name}” to a list', { name: what })
      : plural(what, 'Add {count} item to a list', 'Add {count} items to a list'),
  added: (what: What, list: string) =>
    typeof what === 'string'
      ? t('Added “{name}” to “{list}”.', { name: what, list })
      : plural(what, 'Added {count} item to “{list}”.', 'Added {count} items to “{list}”.', {
          list,
        }),
  removed: (what: What, list: string) =>
    typeof what === 'string'
      ? t('Removed “{name}” from “{list}”.', { name: what, list })
      : plural(
          what,
          'Removed {count} item from “{list}”.',
          'Removed {count} items from “{list}”.',
          { list },
        ),
  remove: t('Remove from this list'),
  rename: t('Rename list'),
  delete: t('Delete list'),
  deleteTitle: (list: string) => t('Delete the list “{list}”?', { list }),
  deleteText: t('Its films and songs stay in the library. The list cannot be restored.'),
  move: (title: string) => t('Move {title}', { title }),
  moves: {
    top: t('Move to the top'),
    up: t('Move up'),
    down: t('Move down'),
    end: t('Move to the end'),
  },
  moving: (number: number, total: number) =>
    t('Place {number} of {total}. Move it with Up and Down, then press OK or Enter.', {
      number,
      total,
    }),
  playlist: t('Playlist'),
  save: t('Save as list'),
  notFound: t('Not found in the library'),
  // Translators: counts the entries of a playlist.
  missing: (n: number) => plural(n, '{count} not found', '{count} not found'),
  truncated: t('The file has more entries than can be shown'),
}
