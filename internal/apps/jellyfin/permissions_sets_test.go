package jellyfin_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/apps/jellyfin"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/node/api"
)

// Sends the routes for items as a child and as another person, with the ids of Ada's people, collections, playlists and extras.
func TestPermissionsOfJellyfinSetsAndPeople(t *testing.T) {
	needs.NoRaceDetector(t)
	h := apitest.NewHousehold(t)
	h.Add(h.Ada, teleplay.File{Name: "Secret Horror (2003)-trailer.mp4", Folder: h.Chosen})
	srv := h.AnotherNode(func(o *apitest.Options) { withJellyfin(o); o.Limits.Off = true })
	parent, child, bob := quickConnect(srv, h.Ada, 0, "tv"), quickConnect(srv, h.Ada, h.Child, "tv"), quickConnect(srv, h.Bob, 0, "tv")
	ids := parent.ids()
	parent.WantRaw(200, parent.request("POST", fillIDs("/Playlists?Name=Secret%20list&Ids={Seen Tale},{Seen Fable},{Secret Horror}", ids), nil))
	ids = parent.idsWithSets()
	parent.wantFields(ids, "/Items/{Secret Horror}/LocalTrailers", "Name", "Trailer")
	for _, app := range []jellyfinApp{child, bob} {
		for _, name := range []string{"Secret list", "Secret Horror actor", "Secret Horror set", "Secret Horror (2003)-trailer", "Secret Horror"} {
			if parent.item(ids[name]).Name != name {
				t.Fatalf("Ada does not see %s", name)
			}
			for _, m := range jellyfin.Protocol(apitest.Channel).Mounts {
				takesID := strings.Contains(m.Path, "{id}") || slices.Contains([]string{"/items", "/items/latest", "/persons", "/search/hints"}, m.Path)
				if !takesID || m.Login == api.ByTicket || m.Method == "HEAD" || strings.HasPrefix(m.Path, "/users/") { // these repeat other routes
					continue
				}
				for _, c := range jellyfinCalls(app, m, ids[name]) {
					got := answerTo(srv, c)
					mustFail := strings.HasPrefix(m.Path, "/playlists/") || m.Path == "/items/{id}"
					if strings.Contains(got, "Horror") || strings.Contains(got, "Secret list") || (mustFail && !strings.HasPrefix(got, "404")) {
						t.Errorf("%s %s for %s gives %.300s", m.Method, m.Path, name, got)
					}
				}
			}
			app.WantRaw(404, app.request("POST", "/Playlists?Name=Copy&Ids="+ids[name], nil))
		}
		own := decodeRaw[jellyfinItem](srv, app.request("POST", "/Playlists?Name=Own", nil)).ID
		app.WantRaw(404, app.request("POST", "/Playlists/"+own+"?Ids="+ids["Secret Horror"], nil))
		app.WantRaw(404, app.request("POST", "/Playlists/"+own+"/Items?Ids="+ids["Secret Horror"], nil))
		app.WantRaw(404, app.request("GET", "/Persons/Secret%20Horror%20actor", nil))
	}
	child.wantFields(ids, "/Items/{Busy director}", "MovieCount SeriesCount", "2|1")
	child.wantLists(ids, map[string]string{"/Items?IncludeItemTypes=Movie&PersonIds={Busy director}": "Seen Fable|Seen Tale"})
	parent.wantFields(ids, "/Items?Ids={Secret list},{Busy director},{Seen Fable set}", "ChildCount", "3|8|1")

	// A member gets neither the folders above a share nor the extras outside it.
	inside := h.Folder(h.Bob, "Trailers", h.Folder(h.Bob, "Oak (2003)", 0))
	trailers, err := h.DB.Folder(t.Context(), h.Bob.ID, inside)
	check.OK(t, err)
	h.Add(h.Bob, teleplay.File{Name: "Oak (2003).mkv", Folder: trailers.Parent})
	h.Add(h.Bob, teleplay.File{Name: "Oak (2003)-interview.mkv", Folder: trailers.Parent})
	h.Add(h.Bob, teleplay.File{Name: "Cinema.mkv", Folder: inside})
	fable, err := h.DB.File(t.Context(), h.Ada.ID, h.Seen["file"][3])
	check.OK(t, err)
	h.Add(h.Bob, teleplay.File{Name: "Oak (2003) 720p.mkv", Folder: fable.Folder})
	check.OK(t, h.DB.SetShares(t.Context(), h.Bob.ID, inside, []teleplay.Share{{Member: h.Ada.ID}}))
	ids = parent.idsWithSets()
	parent.wantFields(ids, "/Items/{Cinema}/Ancestors", "Name", "Trailers|Folders|TelePlay")
	parent.wantFields(ids, "/Items/{Oak}", "LocalTrailerCount SpecialFeatureCount", "1|")
	bob.wantFields(ids, "/Items/{Oak}", "LocalTrailerCount SpecialFeatureCount", "1|1")

	check.OK(t, h.DB.SetShares(t.Context(), h.Bob.ID, fable.Folder, nil))
	parent.wantFields(ids, "/Items?Ids={Secret list},{Busy director},{Seen Fable set},{Seen Fable actor}", "ChildCount", "2|6")
	if slices.ContainsFunc(child.items("/Persons"), func(it jellyfinItem) bool { return it.Name == "Seen Fable actor" }) {
		t.Error("the child gets an actor of an ended share")
	}
}
