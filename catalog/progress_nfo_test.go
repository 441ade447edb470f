package catalog_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/works/details"
	"github.com/teleplay/teleplay/internal/works/lookup/lookuptest"
	"github.com/teleplay/teleplay/internal/works/nfo"
)

const (
	watchedFilmNFO    = "<movie><playcount>2</playcount></movie>"
	watchedEpisodeNFO = "<episodedetails><watched>true</watched></episodedetails>"
)

func TestMarksFromNFOFiles(t *testing.T) {
	tests := map[string]func(*testing.T, *testCatalog){}
	for name, test := range map[string]func(*childLibrary){
		"progress stays": testNFOMarksKeepProgress,
		"next up":        testNFOMarksInNextUp,
		"viewers":        testNFOMarksOfViewers,
		"batches":        testNFOMarksInBatches,
	} {
		tests[name] = func(t *testing.T, tc *testCatalog) {
			test(&childLibrary{testCatalog: tc, t: t, files: map[string]teleplay.File{}, texts: map[int32]string{}, fake: &lookuptest.Fake{}})
		}
	}
	onBothDatabases(t, tests)
}

func (n *childLibrary) takeOver(user int32, want int) {
	n.t.Helper()
	for _, want := range []int{want, 0} {
		equal(n.t, must(n.Parts().NFOMarks.Count(n.t.Context(), user))(n.t), want)
		equal(n.t, must(n.Parts().NFOMarks.TakeOver(n.t.Context(), user))(n.t), want)
	}
}

func (n *childLibrary) wantWatched(user int32, want ...string) {
	n.t.Helper()
	l := must(n.Files(n.t.Context(), user, teleplay.FileQuery{Marks: teleplay.Marks{Watched: new(true)}}))(n.t)
	equal(n.t, slices.Sorted(slices.Values(fileNames(l.Files))), want)
}

func (n *childLibrary) playTo(p string, position float64) teleplay.Progress {
	return must(n.SaveProgress(n.t.Context(), n.a, n.files[p].ID, teleplay.ProgressUpdate{Position: position, Duration: 1500}))(n.t)
}

func testNFOMarksKeepProgress(n *childLibrary) {
	n.add("Ash (2001)/Ash (2001) 720p.mkv", "Ash (2001)/Ash (2001) 1080p.mkv", "Ash (2001)/movie.nfo="+watchedFilmNFO,
		"Elm (2001) 720p.mkv", "Elm (2001) 1080p.mkv", "Elm (2001) 1080p.nfo="+watchedFilmNFO,
		"Fir (2001) CD1.avi", "Fir (2001) CD2.avi", "Fir (2001) CD1.nfo="+watchedFilmNFO,
		"Oak (2001) CD1.avi", "Oak (2001) CD2.avi", "Oak (2001) CD1.nfo="+watchedFilmNFO,
		"Yew (2001).mkv", "Yew (2001).nfo=<movie><playcount>0</playcount></movie>",
		"Moss/tvshow.nfo=<tvshow><playcount>1</playcount></tvshow>",
		"Moss/S01E01-E02.mkv", "Moss/S01E01-E02.nfo="+watchedEpisodeNFO+watchedEpisodeNFO,
		"Moss/S01E03-E04.mkv", "Moss/S01E03-E04.nfo="+watchedEpisodeNFO+"<episodedetails><title>Four</title></episodedetails>")
	begun := n.playTo("Elm (2001) 720p.mkv", 600)
	n.playTo("Oak (2001) CD1.avi", 600)
	n.takeOver(n.a, 4)
	n.wantWatched(n.a, "Ash (2001) 1080p.mkv", "Ash (2001) 720p.mkv", "Fir (2001) CD1.avi", "Fir (2001) CD2.avi", "S01E01-E02.mkv")
	equal(n.t, must(n.Progress(n.t.Context(), n.a, begun.File))(n.t), begun)
}

func testNFOMarksInNextUp(n *childLibrary) {
	n.add("Own S01E01.mkv", "Own S01E02.mkv")
	n.playTo("Own S01E01.mkv", 1500)
	n.clock.advance(24 * time.Hour)
	for _, s := range [][2]string{{"Ash", ""}, {"Elm", "2019-05-01 20:00:00"}, {"Fir", "2099-01-01"}, {"Oak", "2015-01-01"}} {
		n.add(s[0]+" S01E01.mkv", s[0]+" S01E02.mkv",
			s[0]+" S01E01.nfo=<episodedetails><playcount>1</playcount><lastplayed>"+s[1]+"</lastplayed></episodedetails>")
		n.takeOver(n.a, 1)
	}
	equal(n.t, fileNames(must(n.NextUp(n.t.Context(), n.a, 9))(n.t)),
		[]string{"Own S01E02.mkv", "Fir S01E02.mkv", "Elm S01E02.mkv", "Oak S01E02.mkv", "Ash S01E02.mkv"})
}

func testNFOMarksOfViewers(n *childLibrary) {
	c := n.attachChannel(n.t)
	c.post(channelPost(1, "Yew (2001).mkv", 5), channelPost(2, "Yew (2001).nfo", 6))
	n.texts[c.want("Yew (2001).mkv", "Yew (2001).nfo")[1].ID] = watchedFilmNFO
	n.add("Kids/Ash (2001).mkv", "Kids/Ash (2001).nfo="+watchedFilmNFO, "Kids/Elm (2001) 720p.mkv",
		"Elm (2001)/Elm (2001).mkv", "Elm (2001)/movie.nfo="+watchedFilmNFO, "Oak (2001).mkv", "Oak (2001).nfo="+watchedFilmNFO)
	equal(n.t, n.storedNumber(n.t, `SELECT count(*) FROM work_details WHERE memo LIKE $1`, "%"+details.WatchedInMemo+"%"), int32(4))
	n.takeOver(n.b, 0)
	kids := n.folderAt(n.a, "Kids")
	n.share(n.t, n.a, kids, teleplay.Share{})
	n.takeOver(n.b, 1)
	n.wantWatched(n.b, "Ash (2001).mkv")
	n.takeOver(n.profile(n.t, n.a, nil, kids), 2)
	ok(n.t, n.TrashFile(n.t.Context(), n.a, n.files["Oak (2001).nfo"].ID))
	n.takeOver(n.a, 2)
}

func testNFOMarksInBatches(n *childLibrary) {
	const episodes = 126 // two such series do not fit into one batch
	series, marked := 2, 2
	if needs.LongVariant() {
		series, marked = 24, episodes
	}
	for s := range series {
		for e := range episodes {
			name := fmt.Sprintf("Moss%c/S01E%03d", 'a'+s, e+1)
			n.addFrom(n.a, n.a, name+".mkv")
			if e < marked {
				n.addFrom(n.a, n.a, name+".nfo")
			}
		}
	}
	ctx, d := n.t.Context(), n.Parts().WorkDetails
	ok(n.t, n.Works().Regroup(ctx))
	for range series {
		task, _, err := d.Next(ctx, true)
		ok(n.t, err)
		memo := details.Memo{NFOs: map[int32][]nfo.Entry{}}
		for _, f := range task.Files {
			if f.Place.Role == teleplay.RoleNFO {
				memo.NFOs[f.ID] = []nfo.Entry{{Kind: nfo.Episode, Watched: true}}
			}
		}
		ok(n.t, d.Store(ctx, task, details.Result{Memo: memo}))
	}
	began := time.Now()
	n.takeOver(n.a, series*marked)
	n.t.Logf("counting and taking over %d marks took %v", series*marked, time.Since(began))
}
