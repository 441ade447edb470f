package api_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/apps/jellyfin"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/node/api"
)

// Sends the routes for items as a child and as another person, with the ids of Ada's people, collections, playlists and extras.
func TestPermissionsOfJellyfinSetsAndPeople(t *testing.T) {
	needs.NoRaceDetector(t)
	h := newHousehold(t)
	h.add(h.ada, teleplay.File{Name: "Secret Horror (2003)-trailer.mp4", Folder: h.chosen})
	srv := h.anotherNode(func(o *options) { withJellyfin(o); o.Limits.Off = true })
	parent, child, bob := srv.quickConnect(h.ada, 0, "tv"), srv.quickConnect(h.ada, h.child, "tv"), srv.quickConnect(h.bob, 0, "tv")
	ids := parent.ids()
	parent.wantRaw(200, parent.request("POST", fillIDs("/Playlists?Name=Secret%20list&Ids={Seen Tale},{Seen Fable},{Secret Horror}", ids), nil))
	ids = parent.idsWithSets()
	parent.wantFields(ids, "/Items/{Secret Horror}/LocalTrailers", "Name", "Trailer")
	for _, app := range []jellyfinApp{child, bob} {
		for _, name := range []string{"Secret list", "Secret Horror actor", "Secret Horror set", "Secret Horror (2003)-trailer", "Secret Horror"} {
			if parent.item(ids[name]).Name != name {
				t.Fatalf("Ada does not see %s", name)
			}
			for _, m := range jellyfin.Protocol(channel).Mounts {
				takesID := strings.Contains(m.Path, "{id}") || slices.Contains([]string{"/items", "/items/latest", "/persons", "/search/hints"}, m.Path)
				if !takesID || m.Login == api.ByTicket || m.Method == "HEAD" || strings.HasPrefix(m.Path, "/users/") { // these repeat other routes
					continue
				}
				for _, c := range jellyfinCalls(app, m, ids[name]) {
					got := srv.answerTo(c)
					mustFail := strings.HasPrefix(m.Path, "/playlists/") || m.Path == "/items/{id}"
					if strings.Contains(got, "Horror") || strings.Contains(got, "Secret list") || mustFail && !strings.HasPrefix(got, "404") {
						t.Errorf("%s %s for %s gives %.300s", m.Method, m.Path, name, got)
					}
				}
			}
			app.wantRaw(404, app.request("POST", "/Playlists?Name=Copy&Ids="+ids[name], nil))
		}
		own := decodeRaw[jellyfinItem](srv, app.request("POST", "/Playlists?Name=Own", nil)).ID
		app.wantRaw(404, app.request("POST", "/Playlists/"+own+"?Ids="+ids["Secret Horror"], nil))
		app.wantRaw(404, app.request("POST", "/Playlists/"+own+"/Items?Ids="+ids["Secret Horror"], nil))
		app.wantRaw(404, app.request("GET", "/Persons/Secret%20Horror%20actor", nil))
	}
	child.wantFields(ids, "/Items/{Busy director}", "MovieCount SeriesCount", "2|1")
	child.wantLists(ids, map[string]string{"/Items?IncludeItemTypes=Movie&PersonIds={Busy director}": "Seen Fable|Seen Tale"})
	parent.wantFields(ids, "/Items?Ids={Secret list},{Busy director},{Seen Fable set}", "ChildCount", "3|8|1")

	// A member gets neither the folders above a share nor the extras outside it.
	inside := h.folder(h.bob, "Trailers", h.folder(h.bob, "Oak (2003)", 0))
	trailers, err := h.db.Folder(t.Context(), h.bob.ID, inside)
	must(t, err)
	h.add(h.bob, teleplay.File{Name: "Oak (2003).mkv", Folder: trailers.Parent})
	h.add(h.bob, teleplay.File{Name: "Oak (2003)-interview.mkv", Folder: trailers.Parent})
	h.add(h.bob, teleplay.File{Name: "Cinema.mkv", Folder: inside})
	fable, err := h.db.File(t.Context(), h.ada.ID, h.seen["file"][3])
	must(t, err)
	h.add(h.bob, teleplay.File{Name: "Oak (2003) 720p.mkv", Folder: fable.Folder})
	must(t, h.db.SetShares(t.Context(), h.bob.ID, inside, []teleplay.Share{{Member: h.ada.ID}}))
	ids = parent.idsWithSets()
	parent.wantFields(ids, "/Items/{Cinema}/Ancestors", "Name", "Trailers|Folders|TelePlay")
	parent.wantFields(ids, "/Items/{Oak}", "LocalTrailerCount SpecialFeatureCount", "1|")
	bob.wantFields(ids, "/Items/{Oak}", "LocalTrailerCount SpecialFeatureCount", "1|1")

	must(t, h.db.SetShares(t.Context(), h.bob.ID, fable.Folder, nil))
	parent.wantFields(ids, "/Items?Ids={Secret list},{Busy director},{Seen Fable set},{Seen Fable actor}", "ChildCount", "2|6")
	if slices.ContainsFunc(child.items("/Persons"), func(it jellyfinItem) bool { return it.Name == "Seen Fable actor" }) {
		t.Error("the child gets an actor of an ended share")
	}
}
