package api_test

// stremioScreens has pages of the catalogs, and the look-ups with which Stremio's own pages ask for streams.
var stremioScreens = []screen{
	{name: "stremio-films", requests: []screenRequest{{"/stremio/{stremio-key}/catalog/movie/films.json", 100}}},
	{name: "stremio-later-films", requests: []screenRequest{{"/stremio/{stremio-key}/catalog/movie/films/skip={late-offset}.json", 100}}},
	{name: "stremio-series", requests: []screenRequest{{"/stremio/{stremio-key}/catalog/series/series.json", 100}}},
	{name: "stremio-imdb", requests: []screenRequest{
		{"/stremio/{stremio-key}/stream/movie/tt1000000.json", 1},
		{"/stremio/{stremio-key}/stream/series/tt2000000:2:3.json", 1},
		{"/stremio/{stremio-key}/stream/movie/tt3000000.json", 0},
	}},
}
