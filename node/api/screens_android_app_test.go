package api_test

// androidScreens has the first requests of the Android app. Its walls ask nearly the same as those of the web app.
var androidScreens = []screen{
	{name: "android-start", isHome: true, requests: []screenRequest{
		{"/api/tv/browse?folder_limit=20", 60},
		{"/api/lists/1?limit=20", 20},
		{"/api/lists/2?limit=20&series_and_albums=true", 0},
		{"/api/files?per_page=30&hide_subtitles=1&favorite=1", 20},
		{"/api/files?per_page=1&hide_subtitles=1&photos=1&file_type=image", 0},
		{"/api/works?kind=film&sort=added&limit=20", 20},
		{"/api/works?kind=series&sort=added&limit=20", 20},
		{"/api/works?kind=album&sort=added&limit=20", 20},
	}},
	{name: "android-folder", requests: []screenRequest{
		{"/api/folders/{films-folder}?per_page=100", 100},
		{"/api/files?per_page=100&hide_subtitles=1&hide_episodes=1&hide_companions=1&sort=name&page=1&folder_id={films-folder}", 0},
	}},
	{name: "android-revision", requests: []screenRequest{{"/api/tv/revision", 0}}},
	{name: "android-search", requests: []screenRequest{
		{"/api/tv/search?q=voyage", 20},
		{"/api/works?search=voyage&limit=50", 50},
		{"/api/files?per_page=100&hide_subtitles=1&hide_companions=1&search=voyage", 100},
	}},
}
