package api_test

const (
	webWall   = "/api/works?limit=100&sections=1&"
	webFiles  = "/api/files?folder_id=0&recursive=1&hide_companions=1&page=1&"
	webFolder = "/api/files?hide_companions=1&hide_episodes=1&page=1&"
)

// webScreens has the screens of the web app. Each one also needs the frame and its pictures. They are measured
// apart, so that their constant time hides no growth of the others.
var webScreens = []screen{
	{name: "home", isHome: true, requests: []screenRequest{
		{"/api/tv/browse?folder_limit=20", 60},
		{"/api/works?kind=film&sort=added&limit=20", 20},
		{"/api/works?kind=series&sort=added&limit=20", 20},
		{"/api/works?kind=album&sort=added&limit=20", 20},
		{"/api/works/{film}", 3},
		{"/api/lists/1?limit=20", 20},
		{webFiles + "sort=created_at&order=desc&per_page=20&favorite=1", 20},
	}},
	{name: "home", people: []string{memberOfFilms}, requests: []screenRequest{
		{"/api/tv/browse?folder_limit=20", 40},
		{"/api/works?kind=film&sort=added&limit=20", 20},
		{"/api/works?kind=series&sort=added&limit=20", 0},
		{"/api/works?kind=album&sort=added&limit=20", 0},
		{"/api/works/{film}", 3},
		{"/api/lists/1?limit=20", 20},
		{webFiles + "sort=created_at&order=desc&per_page=20&favorite=1", 20},
	}},
	{name: "films-by-title", requests: []screenRequest{{webWall + "kind=film&sort=title", 100}, {"/api/works/filters?kind=film", 20}}},
	{name: "films-by-title", people: []string{memberOfFilms}, requests: []screenRequest{
		{webWall + "kind=film&sort=title", 100},
		{"/api/works/filters?kind=film", 20},
	}},
	{name: "films-by-added", requests: []screenRequest{{webWall + "kind=film&sort=added", 100}}},
	{name: "films-by-year", requests: []screenRequest{{webWall + "kind=film&sort=year", 100}}},
	{name: "films-by-rating", requests: []screenRequest{{webWall + "kind=film&sort=rating", 100}}},
	{name: "films-by-length", requests: []screenRequest{{webWall + "kind=film&sort=length", 100}}},
	{name: "films-of-genre", requests: []screenRequest{{webWall + "kind=film&sort=title&genre=Drama", 100}}},
	{name: "films-unwatched", requests: []screenRequest{{webWall + "kind=film&sort=title&unwatched=1", 100}}},
	{name: "jump-to-letter", requests: []screenRequest{{"/api/works?kind=film&sort=title&limit=100&offset={late-offset}", 100}}},
	{name: "series", requests: []screenRequest{{webWall + "kind=series&sort=title", 100}, {"/api/works/filters?kind=series", 20}}},
	{name: "series-unwatched", requests: []screenRequest{{webWall + "kind=series&sort=added&unwatched=1", 100}}},
	{name: "music", requests: []screenRequest{{webWall + "kind=album&sort=artist", 100}}},
	{name: "artists", requests: []screenRequest{{webWall + "kind=album&sort=artist&group=artist", 100}}},
	{name: "film-page", requests: []screenRequest{{"/api/works/{film}", 3}, {"/api/works?like={film}&limit=40", 20}}},
	{name: "series-page", requests: []screenRequest{{"/api/works/{series}", 8}, {"/api/works?like={series}&limit=40", 20}}},
	{name: "album-page", requests: []screenRequest{{"/api/works/{album}", 10}}},
	{name: "person", requests: []screenRequest{{webWall + "person=Star", 20}}},
	{name: "lists", requests: []screenRequest{{"/api/lists", 3}}},
	{name: "list", requests: []screenRequest{{"/api/lists/{playlist}?limit=100", 100}}},
	{name: "favourites", requests: []screenRequest{
		{webFiles + "sort=created_at&order=desc&per_page=100&favorite=1", 20},
		{"/api/lists/2?series_and_albums=1", 0},
	}},
	// Each folder and the search also need all folders.
	{name: "all-folders", unpaged: true, requests: []screenRequest{{"/api/folders?all=1", 100}}},
	{name: "root-folder", requests: []screenRequest{
		{"/api/folders", 5},
		{"/api/series?folder_id=0", 0},
		{webFolder + "folder_id=0&sort=created_at&order=desc&per_page=100", 0},
	}},
	{name: "films-folder", unpaged: true, requests: []screenRequest{
		{"/api/folders?parent_id={films-folder}", 100},
		{"/api/series?folder_id={films-folder}", 0},
		{webFolder + "folder_id={films-folder}&sort=name&order=asc&per_page=100", 0},
	}},
	{name: "flat-folder", requests: []screenRequest{
		{"/api/series?folder_id={flat-folder}", 0},
		{webFolder + "folder_id={flat-folder}&sort=name&order=asc&per_page=100", 100},
	}},
	{name: "photos", requests: []screenRequest{{webFiles + "photos=1&sort=taken_at&order=desc&per_page=100", 100}}},
	{name: "recent", requests: []screenRequest{{webFiles + "sort=created_at&order=desc&per_page=100", 100}}},
	{name: "search-rare", requests: []screenRequest{
		{"/api/works?search=zeppelin&limit=60", 5},
		{webFiles + "search=zeppelin&sort=name&order=asc&per_page=100", 5},
	}},
	{name: "search-common", requests: []screenRequest{
		{"/api/works?search=voyage&limit=60", 60},
		{webFiles + "search=voyage&sort=name&order=asc&per_page=100", 100},
	}},
	{name: "frame", people: []string{"adult", "member"}, requests: []screenRequest{
		{"/api/auth/me", 0},
		{"/api/auth/bot-info", 0},
		{"/api/trash?per_page=1", 0},
		{"/api/keeps", 0},
	}},
	{name: "frame", people: []string{"child"}, requests: []screenRequest{{"/api/auth/me", 0}, {"/api/auth/bot-info", 0}}},
	{name: "pictures", requests: []screenRequest{{"/api/works/{film}/pictures/poster", 0}, {"/api/thumbnail/{file}", 0}}},
}
