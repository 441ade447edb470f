package workstore_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/works/details"
	"github.com/teleplay/teleplay/internal/works/nfo"
)

const (
	watchedFilmNFO    = "<movie><playcount>2</playcount></movie>"
	watchedEpisodeNFO = "<episodedetails><watched>true</watched></episodedetails>"
)

func takeOver(n *catalogtest.Library, user int32, want int) {
	n.T.Helper()
	for _, want := range []int{want, 0} {
		check.Equal(n.T, check.Must(n.NFOMarks.Count(n.T.Context(), user))(n.T), want)
		check.Equal(n.T, check.Must(n.NFOMarks.TakeOver(n.T.Context(), user))(n.T), want)
	}
}

func wantWatched(n *catalogtest.Library, user int32, want ...string) {
	n.T.Helper()
	l := check.Must(n.Files(n.T.Context(), user, teleplay.FileQuery{Marks: teleplay.Marks{Watched: new(true)}}))(n.T)
	check.Equal(n.T, slices.Sorted(slices.Values(catalogtest.FileNames(l.Files))), want)
}

func playTo(n *catalogtest.Library, p string, position float64) teleplay.Progress {
	return check.Must(n.SaveProgress(n.T.Context(), n.A, n.Added[p].ID, teleplay.ProgressUpdate{Position: position, Duration: 1500}))(n.T)
}

func TestNFOMarksKeepProgress(t *testing.T) {
	catalogtest.Run(t, catalogtest.WithLibrary(testNFOMarksKeepProgress))
}

func testNFOMarksKeepProgress(n *catalogtest.Library) {
	n.Add("Ash (2001)/Ash (2001) 720p.mkv", "Ash (2001)/Ash (2001) 1080p.mkv", "Ash (2001)/movie.nfo="+watchedFilmNFO,
		"Elm (2001) 720p.mkv", "Elm (2001) 1080p.mkv", "Elm (2001) 1080p.nfo="+watchedFilmNFO,
		"Fir (2001) CD1.avi", "Fir (2001) CD2.avi", "Fir (2001) CD1.nfo="+watchedFilmNFO,
		"Oak (2001) CD1.avi", "Oak (2001) CD2.avi", "Oak (2001) CD1.nfo="+watchedFilmNFO,
		"Yew (2001).mkv", "Yew (2001).nfo=<movie><playcount>0</playcount></movie>",
		"Moss/tvshow.nfo=<tvshow><playcount>1</playcount></tvshow>",
		"Moss/S01E01-E02.mkv", "Moss/S01E01-E02.nfo="+watchedEpisodeNFO+watchedEpisodeNFO,
		"Moss/S01E03-E04.mkv", "Moss/S01E03-E04.nfo="+watchedEpisodeNFO+"<episodedetails><title>Four</title></episodedetails>")
	begun := playTo(n, "Elm (2001) 720p.mkv", 600)
	playTo(n, "Oak (2001) CD1.avi", 600)
	takeOver(n, n.A, 4)
	wantWatched(n, n.A, "Ash (2001) 1080p.mkv", "Ash (2001) 720p.mkv", "Fir (2001) CD1.avi", "Fir (2001) CD2.avi", "S01E01-E02.mkv")
	check.Equal(n.T, check.Must(n.Progress(n.T.Context(), n.A, begun.File))(n.T), begun)
}

func TestNFOMarksInNextUp(t *testing.T) {
	catalogtest.Run(t, catalogtest.WithLibrary(testNFOMarksInNextUp))
}

func testNFOMarksInNextUp(n *catalogtest.Library) {
	n.Add("Own S01E01.mkv", "Own S01E02.mkv")
	playTo(n, "Own S01E01.mkv", 1500)
	n.Clock.Advance(24 * time.Hour)
	for _, s := range [][2]string{{"Ash", ""}, {"Elm", "2019-05-01 20:00:00"}, {"Fir", "2099-01-01"}, {"Oak", "2015-01-01"}} {
		n.Add(s[0]+" S01E01.mkv", s[0]+" S01E02.mkv",
			s[0]+" S01E01.nfo=<episodedetails><playcount>1</playcount><lastplayed>"+s[1]+"</lastplayed></episodedetails>")
		takeOver(n, n.A, 1)
	}
	check.Equal(n.T, catalogtest.FileNames(check.Must(n.NextUp(n.T.Context(), n.A, 9))(n.T)),
		[]string{"Own S01E02.mkv", "Fir S01E02.mkv", "Elm S01E02.mkv", "Oak S01E02.mkv", "Ash S01E02.mkv"})
}

func TestNFOMarksOfViewers(t *testing.T) {
	catalogtest.Run(t, catalogtest.WithLibrary(testNFOMarksOfViewers))
}

func testNFOMarksOfViewers(n *catalogtest.Library) {
	c := n.AttachChannel(n.T)
	c.Post(catalogtest.ChannelPost(1, "Yew (2001).mkv", 5), catalogtest.ChannelPost(2, "Yew (2001).nfo", 6))
	n.Texts[c.Want("Yew (2001).mkv", "Yew (2001).nfo")[1].ID] = watchedFilmNFO
	n.Add("Kids/Ash (2001).mkv", "Kids/Ash (2001).nfo="+watchedFilmNFO, "Kids/Elm (2001) 720p.mkv",
		"Elm (2001)/Elm (2001).mkv", "Elm (2001)/movie.nfo="+watchedFilmNFO, "Oak (2001).mkv", "Oak (2001).nfo="+watchedFilmNFO)
	check.Equal(n.T, n.StoredNumber(n.T, `SELECT count(*) FROM work_details WHERE memo LIKE $1`, "%"+details.WatchedInMemo+"%"), int32(4))
	takeOver(n, n.B, 0)
	kids := n.FolderAt(n.A, "Kids")
	n.Share(n.T, n.A, kids, teleplay.Share{})
	takeOver(n, n.B, 1)
	wantWatched(n, n.B, "Ash (2001).mkv")
	takeOver(n, n.NewProfile(n.T, n.A, nil, kids), 2)
	check.OK(n.T, n.TrashFile(n.T.Context(), n.A, n.Added["Oak (2001).nfo"].ID))
	takeOver(n, n.A, 2)
}

func TestNFOMarksInBatches(t *testing.T) {
	catalogtest.Run(t, catalogtest.WithLibrary(testNFOMarksInBatches))
}

func testNFOMarksInBatches(n *catalogtest.Library) {
	const episodes = 126 // two such series do not fit into one batch
	series, marked := 2, 2
	if needs.LongVariant() {
		series, marked = 24, episodes
	}
	for s := range series {
		for e := range episodes {
			name := fmt.Sprintf("Moss%c/S01E%03d", 'a'+s, e+1)
			n.AddFrom(n.A, n.A, name+".mkv")
			if e < marked {
				n.AddFrom(n.A, n.A, name+".nfo")
			}
		}
	}
	ctx, d := n.T.Context(), n.WorkDetails
	check.OK(n.T, n.Regroup(ctx))
	for range series {
		task, _, err := d.Next(ctx, true)
		check.OK(n.T, err)
		memo := details.Memo{NFOs: map[int32][]nfo.Entry{}}
		for _, f := range task.Files {
			if f.Place.Role == teleplay.RoleNFO {
				memo.NFOs[f.ID] = []nfo.Entry{{Kind: nfo.Episode, Watched: true}}
			}
		}
		check.OK(n.T, d.Store(ctx, task, details.Result{Memo: memo}))
	}
	began := time.Now()
	takeOver(n, n.A, series*marked)
	n.T.Logf("counting and taking over %d marks took %v", series*marked, time.Since(began))
}
