package api_test

import (
	"testing"
)

const (
	jellyfinItems  = "/jellyfin/Items?Limit=50&Recursive=true&"
	jellyfinFolder = "/jellyfin/Items?Limit=50&SortBy=IsFolder,SortName&"
)

// jellyfinScreens has the first requests of Jellyfin's apps. The web app has no list of all episodes or songs, so
// those are compared with its lists of files.
var jellyfinScreens = []screen{
	{name: "jellyfin-views", requests: []screenRequest{{"/jellyfin/UserViews", 4}}},
	{name: "jellyfin-resume", requests: []screenRequest{{"/jellyfin/UserItems/Resume?Limit=20&MediaTypes=Video", 20}},
		web: []screenRequest{{"/api/tv/continue?limit=20", 20}}},
	{name: "jellyfin-next-up", requests: []screenRequest{{"/jellyfin/Shows/NextUp?Limit=20", 20}}},
	{name: "jellyfin-latest-films", requests: []screenRequest{{"/jellyfin/Items/Latest?Limit=20&ParentId={view-Films}", 20}},
		web: []screenRequest{{"/api/works?kind=film&sort=added&limit=20", 20}}},
	{name: "jellyfin-latest-series", requests: []screenRequest{{"/jellyfin/Items/Latest?Limit=20&ParentId={view-Series}", 20}},
		web: []screenRequest{{"/api/works?kind=series&sort=added&limit=20", 20}}},
	{name: "jellyfin-latest-music", requests: []screenRequest{{"/jellyfin/Items/Latest?Limit=20&ParentId={view-Music}", 20}},
		web: []screenRequest{{"/api/works?kind=album&sort=added&limit=20", 20}}},
	{name: "jellyfin-films", requests: []screenRequest{{jellyfinItems + "ParentId={view-Films}&IncludeItemTypes=Movie&SortBy=SortName", 50}},
		web: []screenRequest{{"/api/works?kind=film&sort=title&limit=50&sections=1", 50}}},
	{name: "jellyfin-episodes", requests: []screenRequest{{jellyfinItems + "IncludeItemTypes=Episode&SortBy=DateCreated&SortOrder=Descending", 50}},
		web: []screenRequest{{webFiles + "file_type=video&sort=created_at&order=desc&per_page=50", 50}}},
	{name: "jellyfin-songs", requests: []screenRequest{{jellyfinItems + "ParentId={view-Music}&IncludeItemTypes=Audio&SortBy=SortName", 50}},
		web: []screenRequest{{webFiles + "file_type=audio&sort=name&order=asc&per_page=50", 50}}},
	{name: "jellyfin-search", requests: []screenRequest{
		{jellyfinItems + "SearchTerm=a&IncludeItemTypes=Movie,Series,Episode,MusicArtist,MusicAlbum,Audio,Video,Photo", 50},
	}},
	{name: "jellyfin-films-folder", requests: []screenRequest{{jellyfinFolder + "ParentId={folder-Films}", 50}}},
	{name: "jellyfin-flat-folder", requests: []screenRequest{{jellyfinFolder + "ParentId={folder-Inbox}", 50}},
		web: []screenRequest{{webFolder + "folder_id={flat-folder}&sort=name&order=asc&per_page=50", 50}}},
	{name: "jellyfin-filtered-films", requests: []screenRequest{
		{jellyfinItems + "ParentId={view-Films}&IncludeItemTypes=Movie&HasSubtitles=true&MinCommunityRating=3&SortBy=CommunityRating,SortName", 50},
		{"/jellyfin/Items/Filters?ParentId={view-Films}&IncludeItemTypes=Movie", 20},
	}},
	{name: "jellyfin-similar", requests: []screenRequest{{"/jellyfin/Items/{first-Movie}/Similar?Limit=20", 20}}},
	{name: "jellyfin-people", requests: []screenRequest{{"/jellyfin/Persons?Limit=100", 100}}},
	{name: "jellyfin-person", requests: []screenRequest{{"/jellyfin/Items?Limit=10&Recursive=true&IncludeItemTypes=Movie&Person=Star", 10}}},
	{name: "jellyfin-collections", requests: []screenRequest{{"/jellyfin/Items?Limit=30&ParentId={view-Collections}&SortBy=SortName", 30}}},
	{name: "jellyfin-playlist", requests: []screenRequest{{"/jellyfin/Playlists/{first-Playlist}/Items?Limit=50", 50}}},
}

// writeFilmCollections puts a quarter of the films into collections of two.
func writeFilmCollections(b *testing.B, d benchDatabase) {
	d.run(b, `INSERT INTO work_details (work_id, collection, collection_id)
		SELECT id, 'Set ' || (id / 8), -1 - id / 8 FROM works WHERE kind = 'film' AND id % 8 < 2 ON CONFLICT DO NOTHING`)
}

type jellyfinNames struct{ Items []struct{ ID, Name string } }

// findJellyfinItems returns pairs of a name in braces and an id, for the views, the top folders, a film and a playlist.
func findJellyfinItems(b *testing.B, c *screenClient) (values []string) {
	for _, view := range decodeAnswer[jellyfinNames](b, c.read(b, "/jellyfin/UserViews")).Items {
		values = append(values, "{view-"+view.Name+"}", view.ID)
		if view.Name == "Folders" {
			for _, folder := range decodeAnswer[jellyfinNames](b, c.read(b, "/jellyfin/Items?ParentId="+view.ID)).Items {
				values = append(values, "{folder-"+folder.Name+"}", folder.ID)
			}
		}
	}
	for name, filter := range map[string]string{"Movie": "&Person=Star", "Playlist": ""} {
		for _, it := range decodeAnswer[jellyfinNames](b, c.read(b, "/jellyfin/Items?Limit=1&IncludeItemTypes="+name+filter)).Items {
			values = append(values, "{first-"+name+"}", it.ID)
		}
	}
	return values
}
