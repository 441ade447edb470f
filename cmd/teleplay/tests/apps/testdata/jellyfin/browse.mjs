// Logs in with Jellyfin's TypeScript SDK, and browses. It prints the code of Quick Connect, and then what it has found.
import { setTimeout } from 'node:timers/promises'
import { Jellyfin, SlowResponseIssue } from '@jellyfin/sdk'
import * as apis from '@jellyfin/sdk/lib/utils/api/index.js'

const address = process.argv[1]
const jellyfin = new Jellyfin({ clientInfo: { name: 'TypeScript SDK', version: '1.0' }, deviceInfo: { name: 'Node.js', id: 'node-1' } })

// The SDK also judges how fast the server is, which depends on the machine.
const isSlow = (issue) => issue instanceof SlowResponseIssue || issue.error?.code === 'ECONNABORTED'
let server
do [server] = await jellyfin.discovery.getRecommendedServers([address])
while (server.issues.some(isSlow))

const api = jellyfin.createApi(address)
const login = apis.getAuthenticationApi(api)
const { Code, Secret } = (await login.initiateQuickConnect()).data
console.log(JSON.stringify(Code))
while (!(await login.getQuickConnectState({ secret: Secret })).data.Authenticated) await setTimeout(100)
const userId = (await login.authenticateWithQuickConnect({ quickConnectDto: { Secret } })).data.User.Id

const library = apis.getLibraryApi(api)
const shows = apis.getShowApi(api)
const items = async (response) => (await response).data.Items
const find = (query) => items(library.getItems({ userId, recursive: true, sortBy: ['SortName'], ...query }))
const names = (list) => list.map((item) => item.Name).join(', ')

const views = await items(apis.getUserViewApi(api).getUserViews({ userId }))
const view = (type) => views.find((item) => item.CollectionType === type).Id
const films = await find({ parentId: view('movies'), includeItemTypes: ['Movie'] })
const film = (await library.getItem({ itemId: films[0].Id })).data
const [series] = await find({ parentId: view('tvshows'), includeItemTypes: ['Series'] })
const seasons = await items(shows.getSeasons({ seriesId: series.Id }))
const episodes = await Promise.all(seasons.map((season) => items(shows.getEpisodes({ seriesId: series.Id, seasonId: season.Id }))))
const [album] = await find({ parentId: view('music'), includeItemTypes: ['MusicAlbum'] })
const poster = await fetch(apis.getImageApi(api).getItemImageUrl(film))

const found = {
  issues: server.issues.map((issue) => issue.constructor.name).join(', '),
  films: names(films),
  film: [film.ProductionYear, film.Overview, film.Genres, Math.round(film.RunTimeTicks / 1e7)].join(', '),
  episodes: episodes.map((list) => list.map((item) => `S${item.ParentIndexNumber}E${item.IndexNumber}`).join(' ')).join(', '),
  artists: names(await items(apis.getArtistApi(api).getAlbumArtists({ userId }))),
  songs: names(await find({ parentId: album.Id, sortBy: ['ParentIndexNumber', 'IndexNumber'] })),
  search: names(await find({ searchTerm: 'stor', includeItemTypes: ['Movie', 'Series'] })),
  poster: `${poster.status} ${poster.headers.get('Content-Type')}`,
}
await poster.arrayBuffer()
await api.logout()
found.afterLogout = String((await fetch(poster.url)).ok)
console.log(JSON.stringify(found))
