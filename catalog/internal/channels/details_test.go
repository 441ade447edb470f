package channels_test

import (
	"testing"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/works"
	"github.com/teleplay/teleplay/internal/works/lookup"
	"github.com/teleplay/teleplay/internal/works/lookup/lookuptest"
)

func describedPost(id int32, name, plot string, ages ...string) attach.Post {
	p := catalogtest.ChannelPost(id, name, 5)
	p.Details = works.PostDetails{Plot: plot, AgeRatings: ages}
	return p
}

// channelOfChild attaches a channel in the child's folder. post adds posts to it.
func channelOfChild(n *catalogtest.Library) (post func(...attach.Post)) {
	c := n.AttachChannel(n.T)
	check.Must(n.ChangeFolder(n.T.Context(), n.A, c.Folder, teleplay.FolderChange{Parent: new(n.FolderAt(n.A, "Kids"))}))(n.T)
	return func(posts ...attach.Post) {
		c.Part = n.Channels // a restore opens another catalog
		c.Post(posts...)
		for _, f := range check.Must(n.Files(n.T.Context(), n.A, teleplay.FileQuery{PerPage: 100}))(n.T).Files {
			n.Added[f.Name] = f
		}
		n.CatchUp(n.T.Context())
	}
}

func TestPostedAgeHides(t *testing.T) { catalogtest.Run(t, catalogtest.WithChild(testPostedAgeHides)) }

func testPostedAgeHides(n *catalogtest.Library) {
	const film, version = "Tide (2020) 1080p.mkv", "Tide (2020) 720p.mkv"
	post := channelOfChild(n)
	post(describedPost(1, film, ""), describedPost(2, version, ""))
	n.Sees(film, version)
	post(describedPost(1, film, "A ferry is late.", "6+", "18+"))
	n.SeesNow()

	n.SetAge(film, new(6))
	post(describedPost(1, film, "A ferry is late.", "18+"))
	n.Sees(film, version)
	check.OK(n.T, n.WorkDetails.SetAge(n.T.Context(), n.A, n.WorkID(n.T, n.Added[film]), nil))
	n.SeesNow()

	n.RestoreItself(n.T)
	n.Sees()
	check.Equal(n.T, []string{n.View(film).Plot, n.View(film).Rating}, []string{"A ferry is late.", "18+"})
	post(describedPost(1, film, ""))
	n.Sees()
	check.Equal(n.T, n.View(film).Plot, "")
}

func TestPostedAgeAdmitsNothing(t *testing.T) {
	catalogtest.Run(t, catalogtest.WithChild(testPostedAgeAdmitsNothing))
}

func testPostedAgeAdmitsNothing(n *catalogtest.Library) {
	n.Fake.TMDB = []lookuptest.Entry{{ID: 1, Title: "Fog", Year: 2005, Ratings: map[string]string{"US": "R"}}}
	check.OK(n.T, n.Lookups.SetSettings(n.T.Context(), catalogtest.LookupsOn))
	check.OK(n.T, n.Lookups.SetConsent(n.T.Context(), n.A, lookup.Consent{Folders: []int32{n.FolderAt(n.A, "Kids")}}))
	post := channelOfChild(n)
	post(describedPost(1, "Fog (2005).mkv", "", "0+"), describedPost(2, "Up (2009).mkv", "", "0+"))
	post(describedPost(3, "Fog (2005) 720p.mkv", ""))
	n.SeesNow()
	n.Settle()
	n.Sees("Up (2009).mkv")
	n.Move("Up (2009).mkv", 0)
	n.Sees()
}

func TestPostedAgeYieldsToAStricterOne(t *testing.T) {
	catalogtest.Run(t, catalogtest.WithChild(testPostedAgeYields))
}

func testPostedAgeYields(n *catalogtest.Library) {
	channelOfChild(n)(describedPost(1, "Up (2009).mkv", "", "0+"), describedPost(2, "Fog (2005).mkv", ""), describedPost(3, "Fog (2005) 720p.mkv", ""))
	n.SetAge("Fog (2005).mkv", new(18))
	n.Sees("Up (2009).mkv")
	n.RenameTo(n.T, n.Added["Fog (2005) 720p.mkv"], "Up (2009) 720p.mkv")
	n.Sees()
}

func TestSongsFollowTheirPosts(t *testing.T) {
	catalogtest.Run(t, catalogtest.WithChild(testSongsFollowTheirPosts))
}

func testSongsFollowTheirPosts(n *catalogtest.Library) {
	post, names := channelOfChild(n), []string{"01 Road.mp3", "02 Tide.mp3", "01 Ash.mp3", "02 Bay.mp3"}
	for i, name := range names {
		post(describedPost(int32(i+1), name, ""))
	}
	for i, next := range names[1:] {
		check.Equal(n.T, n.NextName(n.T, n.Added[names[i]].ID), next)
	}
	played := n.Added[names[0]].ID
	check.OK(n.T, n.SetTags(n.T.Context(), played, teleplay.FileTags{Song: teleplay.Tags{Album: "North", Track: 1}}))
	n.CatchUp(n.T.Context())
	check.Equal(n.T, n.NextName(n.T, played), names[1])
	check.Equal(n.T, n.NextName(n.T, n.Added[names[2]].ID), names[3])
}
