package keep

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// episodeRate is the bytes a second of the episodes in these tests, which last 20 minutes.
const episodeRate = 600_000

// showCatalog has the episodes 1 to 9 of one series. Episode n has the subtitle file 100+n.
type showCatalog struct {
	progress map[int32]*teleplay.Progress
	hidden   map[int32]bool
	chosen   map[int32]int32 // the version that plays instead of a file
	err      error
}

func (c *showCatalog) File(_ context.Context, _, id int32) (teleplay.File, error) {
	if c.err == nil && (id > 9 || c.hidden[id]) {
		return teleplay.File{}, teleplay.ErrNotFound
	}
	return teleplay.File{ID: id, Message: id, Kind: teleplay.Video, Size: 1200 * episodeRate, Duration: 1200, Progress: c.progress[id]}, c.err
}

func (c *showCatalog) ChosenVersion(ctx context.Context, user, id int32) (teleplay.File, error) {
	if chosen, ok := c.chosen[id]; ok {
		id = chosen
	}
	return c.File(ctx, user, id)
}

func (c *showCatalog) Next(ctx context.Context, user, id int32) (*teleplay.File, error) {
	if f, err := c.File(ctx, user, id+1); err == nil {
		return &f, nil
	}
	return nil, c.err
}

func (c *showCatalog) Subtitles(_ context.Context, _, id int32) ([]teleplay.File, error) {
	return []teleplay.File{{ID: 100 + id, Message: 100 + id, Size: episodeRate}}, c.err
}

func (c *showCatalog) Users(context.Context, int, int) ([]teleplay.User, int, error) {
	return []teleplay.User{{ID: 1}}, 1, c.err
}

func (c *showCatalog) Files(ctx context.Context, user int32, _ teleplay.FileQuery) (list teleplay.FileList, err error) {
	for id := range c.progress {
		f, _ := c.File(ctx, user, id)
		list.Files = append(list.Files, f)
	}
	slices.SortFunc(list.Files, func(a, b teleplay.File) int { return b.Progress.Updated.Compare(a.Progress.Updated) })
	unplayed, _ := c.File(ctx, user, 9)
	list.Files = append(list.Files, unplayed)
	return list, c.err
}

// inSeconds describes the stretches of wishes by their step, their file, and the seconds of it that they cover.
func inSeconds(wishes []Wish) (list []string) {
	steps := map[Step]string{Soon: "Soon", NextStart: "NextStart", Rest: "Rest", NextRest: "NextRest"}
	for _, w := range wishes {
		for _, s := range w.Stretches {
			from, to := (s.Range.Start+1)/episodeRate, (s.Range.End()+1)/episodeRate
			list = append(list, fmt.Sprintf("%s: file %d, %d-%d s", steps[s.Step], s.File.ID, from, to))
		}
	}
	return list
}

func newShowWatchers() (*Watchers, *showCatalog) {
	c := &showCatalog{hidden: map[int32]bool{}}
	return NewWatchers(c, slog.New(slog.DiscardHandler)), c
}

// reportEvery10s reports these positions, with 10 s between two of them.
func reportEvery10s(w *Watchers, v Viewer, positions ...float64) {
	for i, p := range positions {
		if i > 0 {
			time.Sleep(10 * time.Second)
		}
		w.Progress("home", v, teleplay.ProgressUpdate{Position: p})
	}
}

func TestViewerWishesInOrderOfNeed(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w, _ := newShowWatchers()
		v := Viewer{Client: "tv", User: 1, File: 1}
		reportEvery10s(w, v, 100, 110, 120, 600)
		want := []string{
			"Soon: file 1, 600-900 s", // the five minutes after the position
			"Soon: file 1, 585-600 s", // a player begins at an earlier key frame
			"Soon: file 1, 0-6 s",     // the index can be at either end of the file
			"Soon: file 1, 1194-1200 s",
			"Soon: file 101, 0-1 s", // the subtitles
			"NextStart: file 2, 0-6 s",
			"NextStart: file 2, 1194-1200 s",
			"NextStart: file 102, 0-1 s",
			"NextStart: file 2, 0-120 s",
			"Rest: file 1, 900-1200 s",
			"NextRest: file 2, 120-1200 s",
			"NextRest: file 1, 100-585 s", // the part before the position, from where the viewer began
		}
		got := w.Wishes(t.Context())
		if diff := cmp.Diff(want, inSeconds(got)); diff != "" || got[0].Site != "home" {
			t.Errorf("wishes %v (-want +got):\n%s", got, diff)
		}
	})
}

func TestWhichProgressReportsCountAsWatching(t *testing.T) {
	for name, row := range map[string]struct {
		positions []float64
		want      int
	}{
		"20 s of a film":          {[]float64{0, 10, 20}, 1},
		"a preview":               {[]float64{0, 10}, 0},
		"opened and not played":   {[]float64{50, 50, 50, 50, 50}, 0},
		"stopped by a slow line":  {[]float64{0, 5, 5}, 1},
		"skipping back and forth": {[]float64{500, 900, 100}, 1},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				w, _ := newShowWatchers()
				reportEvery10s(w, Viewer{User: 1, File: 1}, row.positions...)
				if got := len(w.Wishes(t.Context())); got != row.want {
					t.Errorf("%d wishes, want %d", got, row.want)
				}
			})
		})
	}
}

func TestWishLastsThroughAPauseAndEndsAfterTheViewerLeft(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w, _ := newShowWatchers()
		reportEvery10s(w, Viewer{User: 1, File: 1}, append([]float64{0, 10}, slices.Repeat([]float64{20}, 60)...)...)
		time.Sleep(leaveTime - time.Second)
		if len(w.Wishes(t.Context())) != 1 {
			t.Error("the wish has ended too early")
		}
		time.Sleep(time.Second)
		if len(w.Wishes(t.Context())) != 0 {
			t.Error("the wish has not ended two minutes after the last report")
		}
	})
}

func TestWishFollowsTheCatalog(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w, c := newShowWatchers()
		check := func(when string, guest bool, want ...int32) {
			t.Helper()
			time.Sleep(leaveTime / 2)
			w.Read("", []Reading{{Viewer: Viewer{User: 1, File: 1, Guest: guest}}})
			var got []int32
			if wishes := w.Wishes(t.Context()); len(wishes) > 0 {
				for _, s := range wishes[len(wishes)-1].Stretches {
					got = append(got, s.File.ID)
				}
			}
			if slices.Sort(got); !slices.Equal(slices.Compact(got), want) {
				t.Errorf("%s: the wish has the files %v, want %v", when, got, want)
			}
		}
		c.hidden[2] = true
		check("without a next episode", false, 1, 101)
		c.hidden[2] = false
		check("after it has arrived", false, 1, 2, 101, 102)
		c.err = errors.New("the database is down")
		check("while the catalog fails", false, 1, 2, 101, 102)
		c.err, c.hidden[1] = nil, true
		check("after access has ended", false)
		c.hidden[1] = false
		check("for a guest", true, 1, 101)
	})
}

func TestOneUserCannotTakeAllWatchers(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w, _ := newShowWatchers()
		for i := range 2 * maxWatchers {
			w.Read("", []Reading{{Viewer: Viewer{Client: fmt.Sprint(i), User: 1, File: 1}}})
		}
		w.Read("", []Reading{{Viewer: Viewer{User: 2, File: 5}}})
		if wishes := w.Wishes(t.Context()); len(wishes) != maxUserWatchers+1 || wishes[maxUserWatchers].Stretches[0].File.ID != 5 {
			t.Errorf("%d wishes, want %d of the first user and then that of the second", len(wishes), maxUserWatchers)
		}
	})
}

func TestWhichReadingCountsAsWatching(t *testing.T) {
	steady := func(buffer, pace float64) func(int) float64 {
		return func(second int) float64 { return buffer + pace*float64(second) }
	}
	for name, row := range map[string]struct {
		at       func(second int) float64 // up to which second of the film the client has read
		requests bool                     // true = each read is a request of its own
		noLength bool
		want     int // when the client first counts as watching; 0 = not in two minutes
	}{
		"a player":                      {at: steady(1, 1), want: 18},
		"a player with a large buffer":  {at: steady(50, 1), want: 19},
		"a player with many requests":   {at: steady(1, 1), requests: true, want: 18},
		"a player that reads in bursts": {at: func(s int) float64 { return 30 + float64(s/10*10) }, want: 20},
		"a player on a slow line":       {at: steady(0, 0.4), want: 18},
		"a film of unknown length":      {at: steady(1, 1), noLength: true, want: 18},
		"a player after a long pause":   {at: func(s int) float64 { return 2 + float64(max(0, s-60)) }, want: 79},
		"a player that stops":           {at: steady(2, 0)},
		"a preview of ten seconds":      {at: func(s int) float64 { return float64(min(s, 10)) }},
		"a download":                    {at: steady(0, 9)},
		"a download on a narrow line":   {at: steady(0, 2.5)},
		"a scan for pictures":           {at: steady(0, 10), requests: true},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				var r Readings
				f := teleplay.File{ID: 1, Name: "Film.mkv", Size: 1200 * episodeRate, Duration: 1200}
				if row.noLength {
					f.Duration = 0
				}
				var offset int64
				open := func() func() { return r.Add(Viewer{File: 1}, f, func() int64 { return offset }) }
				if !row.requests {
					defer open()()
				}
				got := 0
				for second := 1; second <= 120 && got == 0; second++ {
					end := func() {}
					if row.requests {
						end = open()
					}
					offset = int64(row.at(second) * episodeRate)
					end()
					time.Sleep(time.Second)
					if list := r.sample(); len(list) == 1 && list[0].Offset == offset {
						got = second
					}
				}
				if got != row.want {
					t.Errorf("the client counts as watching after %d s, want %d", got, row.want)
				}
			})
		})
	}
}

func TestReadingsFollowAPlayerUntilItLeaves(t *testing.T) {
	needs.RaceDetector(t)
	synctest.Test(t, func(t *testing.T) {
		var r Readings
		f := teleplay.File{Kind: teleplay.Video, Size: 1200 * episodeRate, Duration: 1200}
		reports := make(chan int64, 1000)
		ctx, stop := context.WithCancel(t.Context())
		defer stop()
		go r.Run(ctx, func(_ context.Context, list []Reading) { reports <- list[0].Offset / episodeRate })
		lastReport := func(after time.Duration) int64 {
			time.Sleep(after)
			synctest.Wait()
			for len(reports) > 0 {
				<-reports
			}
			time.Sleep(sampleInterval)
			synctest.Wait()
			if len(reports) == 0 {
				return -1
			}
			return <-reports
		}
		// play opens a stream that reads 30 s of the film from a second on, and then pauses.
		play := func(from float64) (end func()) {
			began := time.Now()
			return r.Add(Viewer{}, f, func() int64 { return int64((from + min(time.Since(began).Seconds(), 30)) * episodeRate) })
		}
		first := play(0)
		if got := lastReport(4 * time.Minute); got != 30 {
			t.Errorf("the paused player is reported at %d s, want 30", got)
		}
		second := play(600)
		if got := lastReport(0); got != 601 {
			t.Errorf("after a seek the player is reported at %d s, want 601", got)
		}
		first()
		second()
		if got := lastReport(sampleInterval); got != -1 {
			t.Errorf("the player has left, and is reported at %d s", got)
		}
		lastReport(leaveTime)
		r.mu.Lock()
		defer r.mu.Unlock()
		if len(r.players) != 0 {
			t.Error("the player is never forgotten")
		}
	})
}

// Media centres open a file once for its tracks, and again for a picture.
func TestReadingTheBeginningAgainIsNoWatching(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var r Readings
		f := teleplay.File{Kind: teleplay.Video, Size: 1200 * episodeRate, Duration: 1200}
		for look := range 3 {
			var offset int64
			end := r.Add(Viewer{}, f, func() int64 { return offset })
			offset = 4 << 20
			end()
			for range 20 {
				time.Sleep(time.Second)
				if len(r.sample()) > 0 {
					t.Fatalf("the client counts as watching after %d looks", look+1)
				}
			}
		}
	})
}
