import { count } from './count'

export const wallTexts = {
  film: {
    count: (n: number) => count(n, { one: '# film', other: '# films' }),
    none: 'No films yet',
    noneHint:
      'Drop films on this page, or send them to the bot. A name such as “Title (2019).mkv” is enough.',
    noMatch: 'No film matches these filters',
  },
  series: {
    count: (n: number) => count(n, { other: '# series' }),
    none: 'No series yet',
    noneHint:
      'Drop the folder of a series on this page, or send episodes with names such as “Title S01E01.mkv” to the bot.',
    noMatch: 'No series matches these filters',
  },
  sorts: { name: 'Title', new: 'Last added', year: 'Year' },
  genre: 'Genre',
  anyGenre: 'Any genre',
  years: 'Year',
  anyYear: 'Any year',
  decade: (first: number) => `${first}s`,
  unwatched: 'Unwatched',
}

export const workTexts = {
  length: (minutes: number) =>
    minutes < 60 ? `${minutes} min` : `${Math.floor(minutes / 60)} h ${minutes % 60} min`,
  age: (years: number) => `${years}+`,
  setAge: 'Set an age rating',
  changeAge: ', change the age rating',
  spokenAge: (years: number) => (years === 0 ? 'For all ages' : `From age ${years}`),
  play: 'Play',
  resume: 'Resume',
  restart: 'From the start',
  about: 'More info',
  featured: 'Featured',
  newest: { film: 'New film', series: 'New series', album: 'New album' },
  readMore: 'Read more',
  versions: 'Versions',
  parts: 'Parts',
  extras: 'Extras',
  more: (genre?: string) => (genre === undefined ? 'More films' : `More in ${genre}`),
  facts: {
    picture: 'Picture',
    sound: 'Sound',
    subtitles: 'Subtitle files',
    file: 'File',
    original: 'Original title',
  },
  channels: (n: number) => ({ 1: 'Mono', 2: 'Stereo', 6: '5.1', 7: '6.1', 8: '7.1' })[n],
  source: (provider: string) => `Description from ${provider}`,
  notes: 'Notes',
  gone: 'This is not here any more',
  goneHint: 'Its files may have been deleted, or are no longer shared with you.',
}

export const correctionTexts = {
  correct: 'Correct',
  regroup: 'Film or series…',
  regroupTitle: (what: string) => `What is ${what}?`,
  regroupTitleOfSeveral: (n: number) => count(n, { other: 'What are these # videos?' }),
  kind: 'Kind',
  kinds: { film: 'Film', series: 'Series', none: 'Home video', automatic: 'Automatic' },
  hints: {
    film: 'Videos with the same title and year are one film.',
    series: 'Videos with the same title and year are one series.',
    none: 'A home video is no film. It appears in Photos, by its date.',
    automatic: 'The names of the file and its folders decide again.',
  },
  title: 'Title',
  year: 'Year',
  season: 'Season',
  episode: 'Episode',
  extra: 'This is an extra',
  existing: 'In your library',
  regrouped: 'Saved the correction.',
  age: 'Minimum age…',
  ageTitle: (what: string) => `Minimum age for ${what}`,
  ageField: 'Age in years',
  ageHint: 'Leave the field empty to use the rating from the NFO file or the look-up.',
}
