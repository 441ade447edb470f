/** The names of seasons, episodes and parts, in the library and in the player. */
export const episodeTexts = {
  seasons: 'Seasons',
  season: (n: number) => (n === 0 ? 'Specials' : `Season ${n}`),
  code: (season: number | null, first: number, last: number) =>
    `${season === null ? '' : `S${season} `}E${first}${last > first ? `–${last}` : ''}`,
  part: (n: number) => `Part ${n}`,
}
