package api_test

// androidScreens has the first requests of the Android app. Its walls and folders ask nearly the same as those of the web app.
var androidScreens = []screen{
	{name: "android-start", isHome: true, requests: []screenRequest{
		{"/api/tv/browse", 60},
		{"/api/files?per_page=30&hide_subtitles=1&favorite=1", 20},
		{"/api/works?kind=film&sort=added&limit=20", 20},
		{"/api/works?kind=series&sort=added&limit=20", 20},
		{"/api/works?kind=album&sort=added&limit=20", 20},
	}},
	{name: "android-revision", requests: []screenRequest{{"/api/tv/revision", 0}}},
	{name: "android-search", requests: []screenRequest{
		{"/api/tv/search?q=voyage", 20},
		{"/api/works?search=voyage&limit=20", 20},
		{"/api/files?per_page=100&hide_subtitles=1&hide_companions=1&search=voyage", 100},
	}},
}
