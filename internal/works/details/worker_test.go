package details_test

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"image"
	"image/jpeg"
	"image/png"
	"maps"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts/textstest"
	"github.com/teleplay/teleplay/internal/works"
	"github.com/teleplay/teleplay/internal/works/details"
)

const day = 24 * time.Hour

// library has one work, and is its catalog, its files and its provider. The test holds mu unless it waits.
type library struct {
	t  *testing.T
	mu sync.Mutex

	task    details.Task
	result  details.Result
	due     time.Time
	changed chan struct{}
	stored  map[string][]byte

	contents           map[int32]string
	found              *details.Details
	conditions         string
	fileErr, lookupErr error
	storeErr           error
	reads, pictures    int
	questions          []details.Question
}

// withWork runs a test with a worker and a clock of its own.
func withWork(t *testing.T, kind teleplay.WorkKind, test func(*library)) {
	synctest.Test(t, func(t *testing.T) {
		l := &library{t: t, changed: make(chan struct{}), stored: map[string][]byte{}, contents: map[int32]string{}, conditions: "on"}
		l.task = details.Task{Work: 1, Name: works.Name{Kind: kind, Title: "Tide"}}
		if kind == teleplay.WorkFilm {
			l.add("Tide.mkv", "", works.Place{Role: teleplay.RoleVersion})
		}
		l.mu.Lock()
		defer l.mu.Unlock()
		go details.New(details.Options{Catalog: l, ReadFile: l.read, Lookup: l}).Run(t.Context())
		l.wait(0)
		test(l)
	})
}

func (l *library) add(name, content string, p works.Place) int32 {
	id := int32(len(l.contents) + 1)
	l.contents[id] = content
	l.task.Files = append(l.task.Files, details.File{File: teleplay.File{ID: id, Name: name, Size: int64(len(content))}, Place: p})
	return id
}

func (l *library) addNFO(name, content string, of int32) {
	l.add(name, content, works.Place{Role: teleplay.RoleNFO, Of: of})
}

func (l *library) addArtwork(name, content, label string, of int32) {
	l.add(name, content, works.Place{Role: teleplay.RoleArtwork, Label: label, Of: of})
}

// change makes the work due, and lets the worker work for a second.
func (l *library) change() {
	l.task.Changes++
	close(l.changed)
	l.changed = make(chan struct{})
	l.wait(time.Second)
}

func (l *library) wait(d time.Duration) {
	l.mu.Unlock()
	defer l.mu.Lock()
	time.Sleep(d) // on the simulated clock
	synctest.Wait()
}

func (l *library) Changed() <-chan struct{} {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.changed
}

func (l *library) Next(_ context.Context, onlyChanged bool) (details.Task, time.Duration, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if timed := !onlyChanged && !l.due.IsZero(); l.task.Changes > 0 || (timed && !l.due.After(time.Now())) {
		return l.task, 0, nil
	} else if timed {
		return details.Task{}, time.Until(l.due), nil
	}
	return details.Task{}, 0, nil
}

func (l *library) Store(_ context.Context, _ details.Task, r details.Result) error {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.storeErr != nil {
		return l.storeErr
	}
	if l.result, l.due = r, (time.Time{}); r.Again > 0 {
		l.due = time.Now().Add(r.Again)
	}
	l.task.Changes, l.task.Origins, l.task.Memo = 0, map[string]string{}, details.Memo{}
	for _, p := range r.Pictures {
		if l.task.Origins[p.Name] = p.Origin; p.JPEG != nil {
			l.stored[p.Name] = p.JPEG
		}
	}
	memo, _ := json.Marshal(r.Memo)
	return json.Unmarshal(memo, &l.task.Memo)
}

func (l *library) Postpone(_ context.Context, t details.Task, again time.Duration) error {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.task.Changes, l.task.Memo, l.due = 0, t.Memo, time.Now().Add(again)
	return nil
}

func (l *library) Conditions(context.Context, details.Question) (string, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.conditions, nil
}

func (l *library) read(_ context.Context, f teleplay.File) ([]byte, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.reads++
	return []byte(l.contents[f.ID]), l.fileErr
}

func (l *library) Find(_ context.Context, q details.Question) (*details.Details, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.questions = append(l.questions, q)
	return l.found, l.lookupErr
}

func (l *library) Picture(_ context.Context, url string) ([]byte, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.pictures++; url == "gone" {
		return nil, teleplay.ErrNotFound
	}
	return []byte(picture(2, 3)), l.lookupErr
}

func (l *library) want(what string, got, want any) {
	l.t.Helper()
	if diff := cmp.Diff(want, got); diff != "" {
		l.t.Errorf("%s: -want +got:\n%s", what, diff)
	}
}

func picture(width, height int) string {
	var b bytes.Buffer
	_ = png.Encode(&b, image.NewGray(image.Rect(0, 0, width, height)))
	return b.String()
}

func match(by string) *details.Details {
	return &details.Details{
		Title: "The Tide", Plot: "Found.", Year: 2002, Rating: "R", MinAge: new(17), Genres: []string{"drame", "Drame"}, IDs: teleplay.ProviderIDs{TMDB: 7},
		Pictures: map[string]string{details.Poster: "p", details.Backdrop: "b"}, Source: details.Source{Provider: "tmdb", URL: "page", DecidedBy: by},
	}
}

func TestAPersonComesBeforeLocalFilesAndTheseBeforeTheProvider(t *testing.T) {
	withWork(t, teleplay.WorkFilm, func(l *library) {
		l.addNFO("group.nfo", "imdb.com/title/tt9000009", 1)
		l.addNFO("movie.nfo", `<movie><title>Local</title><mpaa>FSK 6</mpaa><id>tt9000001</id></movie>`, 0)
		l.addArtwork("poster.png", picture(40, 1500), works.ArtworkPoster, 0)
		l.found = match(details.ByNFO)
		l.change()
		l.want("ids in the question", l.questions[0].NFO.IDs, teleplay.ProviderIDs{IMDb: "tt9000001"})
		l.want("details", l.result.Details, details.Details{
			Title: "Local", Plot: "Found.", Year: 2002, Rating: "R", MinAge: new(17), Genres: []string{"Drame"},
			IDs: teleplay.ProviderIDs{TMDB: 7, IMDb: "tt9000001"}, Source: l.found.Source,
		})
		l.want("pictures", l.task.Origins, map[string]string{"poster": "file:4", "backdrop": "b"})
		c, _ := jpeg.DecodeConfig(bytes.NewReader(l.stored["poster"]))
		l.want("size of the poster", [2]int{c.Width, c.Height}, [2]int{20, 750})

		l.found, l.conditions = match(details.ByPerson), "chosen"
		l.change()
		l.want("after a person's choice", fmt.Sprint(l.result.Title, *l.result.MinAge, l.result.IDs, l.task.Origins),
			"The Tide17 {7 0 0 } map[backdrop:b poster:p]")

		l.conditions = ""
		l.change()
		l.want("without a match", fmt.Sprint(l.result.Title, l.result.Plot, l.result.Source, l.task.Origins, l.result.Again),
			"Local{nfo  } map[poster:file:4] 0s")
		l.want("downloads of files and pictures", [2]int{l.reads, l.pictures}, [2]int{4, 2})

		l.task.Named = true
		l.change()
		l.want("title beside that of a person", l.result.Title, "")
	})
}

func TestBrokenAndHugeFilesGetANote(t *testing.T) {
	withWork(t, teleplay.WorkFilm, func(l *library) {
		l.addNFO("cut.nfo", "<movie>\n<title>Ti", 1)
		l.addNFO("huge.nfo", strings.Repeat(" ", 1<<20+1), 0)
		l.addNFO("tvshow.nfo", "<tvshow><title>Other</title></tvshow>", 0)
		l.addArtwork("poster.jpg", "no picture", works.ArtworkPoster, 0)
		l.addArtwork("folder.png", picture(2, 3), works.ArtworkPoster, 0)
		l.addArtwork("fanart.png", "", works.ArtworkBackdrop, 0)
		l.task.Files[6].Size = 1 << 30
		l.addArtwork("backdrop.gif", "GIF89a\xff\xff\xff\xff\x00\x00\x00", works.ArtworkBackdrop, 0) // 65,535 × 65,535 pixels
		for range 2 {
			l.change()
			l.want("notes", l.result.Notes, []string{
				"“cut.nfo” is not used. Its XML is damaged or cut off in line 2. Correct it, or export it again.",
				"“huge.nfo” is not used. It is larger than 1 MiB. Replace it with a smaller file.",
				"“tvshow.nfo” is not used. It has the element <tvshow>, but needs <movie>.",
				"“poster.jpg” is not used. This picture is damaged, or has an unknown format. Replace it.",
				"“fanart.png” is not used. It is larger than 32 MiB. Replace it with a smaller picture.",
				"“backdrop.gif” is not used. This picture has too many pixels for a thumbnail. Replace it.",
			})
			for _, note := range l.result.Notes {
				if err := textstest.Check(details.ReadNote(note), note); err != nil {
					l.t.Error(err)
				}
			}
			l.want("result", fmt.Sprint(l.result.Title, l.task.Origins, l.reads), "map[poster:file:6] 5")
		}
	})
}

func TestNFOFilesOfDifferentFilmsGiveNoID(t *testing.T) {
	withWork(t, teleplay.WorkFilm, func(l *library) {
		l.addNFO("a.nfo", "<movie><title>A</title><tmdbid>1</tmdbid></movie>", 0)
		l.addNFO("b.nfo", "<movie><title>B</title><plot>b</plot><tmdbid>2</tmdbid></movie>", 0)
		l.change()
		l.want("details", l.result.Details, details.Details{Title: "A", Source: details.Source{Provider: details.FromNFO}})
	})
}

func TestNoProviderIsAskedBeforeTheNFOIsRead(t *testing.T) {
	withWork(t, teleplay.WorkFilm, func(l *library) {
		l.addNFO("movie.nfo", "<movie><title>Local</title></movie>", 0)
		l.addArtwork("poster.png", picture(2, 3), works.ArtworkPoster, 0)
		l.fileErr = teleplay.ErrUnavailable
		l.change()
		l.wait(time.Minute + 10*time.Second)
		l.want("tries, questions, partial, notes", fmt.Sprint(l.reads, len(l.questions), l.result.Partial, l.result.Notes), "4 0 true []")
		l.fileErr = nil
		l.wait(2 * time.Minute)
		l.want("later", fmt.Sprint(l.result.Title, len(l.questions), l.result.Partial, l.task.Origins), "Local1 false map[poster:file:3]")
	})
}

func TestAnswersAreRenewedAndExpire(t *testing.T) {
	withWork(t, teleplay.WorkFilm, func(l *library) {
		l.found = match(details.BySearch)
		l.found.Pictures[details.Backdrop] = "gone"
		l.change()
		l.wait(31 * day)
		l.want("questions and downloads", [2]int{len(l.questions), l.pictures}, [2]int{2, 3})

		l.lookupErr, l.conditions = teleplay.Fail(teleplay.ErrUnavailable, "", "").After(time.Hour), "German"
		l.change()
		l.addArtwork("fanart.png", picture(3, 2), works.ArtworkBackdrop, 0)
		l.change()
		l.wait(59 * time.Minute)
		l.want("questions during the wait", len(l.questions), 3)
		l.wait(110 * day)
		l.want("during failures", fmt.Sprint(l.result.Plot, l.task.Origins), "Found.map[backdrop:file:2 poster:p]")
		l.wait(10 * day)
		l.want("five months after the picture's download", fmt.Sprint(l.result.Plot, l.task.Origins), "Found.map[backdrop:file:2]")
		l.wait(30 * day)
		l.want("five months after the answer", fmt.Sprint(l.result.Plot, l.task.Origins, l.task.Memo.Answer.Found), "map[backdrop:file:2] <nil>")
		l.lookupErr = nil
		l.wait(day)
		l.want("when the provider is back", l.result.Plot, "Found.")
	})
}

func TestEpisodes(t *testing.T) {
	withWork(t, teleplay.WorkSeries, func(l *library) {
		episode := func(role teleplay.Role, season, number, last int) int32 {
			return l.add("e.mkv", "", works.Place{Role: role, Season: season, Episode: number, LastEpisode: last, Order: int64(100*season + number)})
		}
		first, version, double := episode(teleplay.RoleEpisode, 1, 1, 0), episode(teleplay.RoleEpisode, 1, 1, 0), episode(teleplay.RoleEpisode, 1, 2, 3)
		special, seasonless := episode(teleplay.RoleSpecial, 0, 1, 0), episode(teleplay.RoleEpisode, 0, 2, 0)
		l.addNFO("e.nfo", "<episodedetails><title>Local</title></episodedetails>", first)
		l.addArtwork("e-thumb.png", picture(3, 2), works.ArtworkThumb, first)
		l.addArtwork("season01-poster.png", picture(2, 3), works.SeasonArtwork(1), 0)
		l.found = &details.Details{Seasons: 2, Episodes: []details.Episode{
			{Season: 1, Episode: 1, Title: "One", Plot: "1.", Picture: "s1"}, {Season: 1, Episode: 2, Title: "Two", Plot: "2.", Picture: "s2"},
			{Season: 1, Episode: 3, Title: "Three", Plot: "3."}, {Episode: 1, Title: "Special"},
		}}
		l.change()
		want := []details.Text{{File: first, Title: "Local", Plot: "1."}, {File: version, Title: "Local", Plot: "1."},
			{File: double, Title: "Two / Three", Plot: "2.\n\n3."}, {File: special, Title: "Special", Plot: ""}}
		l.want("texts", l.result.Texts, want)
		l.want("seasons in the question", l.questions[0].Seasons, []int{0, 1})
		l.want("pictures", l.task.Origins, map[string]string{"file1": "file:7", "file2": "file:7", "file3": "s2", "poster": "file:8"})
		l.found.Seasons, l.conditions = 1, "other"
		l.change()
		l.want("texts of a series with one season", l.result.Texts, append(want, details.Text{File: seasonless, Title: "Two", Plot: "2."}))
	})
}

func TestALongSeriesIsReadInSeveralPassesAndOnlyOnce(t *testing.T) {
	withWork(t, teleplay.WorkSeries, func(l *library) {
		for n := 1; n <= 45; n++ {
			id := l.add("e.mkv", "", works.Place{Role: teleplay.RoleEpisode, Season: 1, Episode: n, Order: int64(n)})
			l.addNFO("e.nfo", fmt.Sprintf("<episodedetails><title>%d</title></episodedetails>", n), id)
		}
		l.addArtwork("poster.png", picture(2, 3), works.ArtworkPoster, 0)
		l.task.Changes++
		close(l.changed)
		l.changed = make(chan struct{})
		l.wait(0)
		l.want("first pass", fmt.Sprint(len(l.result.Texts), slices.Collect(maps.Keys(l.task.Origins))), "19 [poster]")
		l.wait(time.Second)
		l.want("texts, downloads and questions", [3]int{len(l.result.Texts), l.reads, len(l.questions)}, [3]int{45, 46, 1})
		l.change()
		l.want("downloads after a change", l.reads, 46)
	})
}

func TestAttachedPicturesArePaced(t *testing.T) {
	withWork(t, teleplay.WorkSeries, func(l *library) {
		for i := range 60 {
			episode := l.add(fmt.Sprint(i, ".mkv"), "", works.Place{Role: teleplay.RoleEpisode, Season: 1, Episode: i + 1})
			l.addArtwork(fmt.Sprint(i, ".jpg"), "picture", works.ArtworkThumb, episode)
			l.task.Files[len(l.task.Files)-1].Address.Attached = true
		}
		l.change()
		l.wait(9 * time.Second)
		early := l.reads
		if l.wait(time.Minute); early != 30 || l.reads != 60 {
			l.t.Errorf("%d pictures were read in 10 seconds and %d in all, want 30 and 60", early, l.reads)
		}
	})
}

func TestNFOsOfAnEarlierVersionAreReadAgain(t *testing.T) {
	for failure, want := range map[error]string{nil: "New", teleplay.ErrUnavailable: "Old", teleplay.ErrNotFound: "Old"} {
		withWork(t, teleplay.WorkSeries, func(l *library) {
			for _, role := range []teleplay.Role{teleplay.RoleEpisode, teleplay.RoleSpecial} {
				order := works.EpisodeOrder(2023, 1, role == teleplay.RoleSpecial)
				video := l.add("Tide.mkv", "", works.Place{Role: role, Episode: 1, Order: order})
				l.add("Tide.nfo", "<episodedetails><title>Old</title></episodedetails>", works.Place{Role: teleplay.RoleNFO, Of: video, Order: order})
			}
			l.change()
			for id, text := range l.contents {
				l.contents[id] = strings.Replace(text, "Old", "New", 1)
			}
			l.task.Memo.Versions, l.fileErr = nil, failure
			l.change()
			if r := l.result; len(r.Texts) != 2 || r.Texts[0].Title != want || r.Texts[1].Title != want || len(r.Notes) > 0 || !r.Ages.NFOs[4] {
				l.t.Errorf("after %v: texts %v, notes %q, read %v", failure, r.Texts, r.Notes, r.Ages.NFOs)
			}
		})
	}
}
