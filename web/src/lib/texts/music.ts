import { plural, t, tIn } from '../language/translate'

export const musicTexts = {
  // Translators: the label of the choice between albums and artists.
  show: t('Show'),
  lists: { albums: t('Albums'), artists: t('Artists') },
  albums: (n: number) => plural(n, '{count} album', '{count} albums'),
  artists: (n: number) => plural(n, '{count} artist', '{count} artists'),
  songs: (n: number) => plural(n, '{count} song', '{count} songs'),
  disc: (number: number) => t('Disc {number}', { number }),
  noneOfArtist: t('No albums by this artist'),
  otherSongs: t('Other songs'),
  unknownArtist: t('Unknown artist'),
  chapters: (n: number) => plural(n, '{count} chapter', '{count} chapters'),
  chapterList: t('Chapters'),
  // Translators: the label of a bar that shows how much of an audiobook has been heard.
  heard: t('Heard'),
  // Translators: said of an audiobook.
  finished: t('Finished'),
  songList: t('Songs'),
  play: tIn('verb', 'Play'),
  shuffle: t('Shuffle'),
  none: t('No music yet'),
  noneHint: t(
    'Drop songs on this page, or send them to the bot. Their tags sort them into albums.',
  ),
}
