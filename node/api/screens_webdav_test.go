package api_test

// davScreens has the folder of one film, and the large folder above it.
var davScreens = []screen{
	{name: "webdav-one-film", requests: []screenRequest{{"/dav/Films/Baboben%20Zeppelin%20(1970)/", 3}}},
	{name: "webdav-films", unpaged: true, perEntry: true, requests: []screenRequest{{"/dav/Films/", 100}}},
}
