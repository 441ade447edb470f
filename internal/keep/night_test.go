package keep

import (
	"context"
	"errors"
	"log/slog"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/teleplay/teleplay/internal/teleplay"
)

func TestNightListsNextEpisodesAndStartedFilms(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		daysAgo := func(n time.Duration) time.Time { return time.Now().Add(-n * 24 * time.Hour) }
		c := &showCatalog{progress: map[int32]*teleplay.Progress{
			1: {Completed: true, Updated: daysAgo(3)},
			2: {Completed: true, Updated: daysAgo(2)},
			4: {Start: 600, Updated: daysAgo(1)},
			6: {Start: 20, Updated: daysAgo(0)},   // only opened
			8: {Start: 600, Updated: daysAgo(20)}, // given up
			7: {Start: 600, Updated: daysAgo(1)},
		}, chosen: map[int32]int32{7: 4}}
		n := NewNight(c, someProfiles{}, isEarly, slog.New(slog.DiscardHandler))
		want := []string{
			"NextRest: file 4, 0-6 s",
			"NextRest: file 4, 1194-1200 s",
			"NextRest: file 104, 0-1 s",
			"NextRest: file 4, 585-1200 s",
			"NextRest: file 5, 0-6 s",
			"NextRest: file 5, 1194-1200 s",
			"NextRest: file 105, 0-1 s",
			"NextRest: file 5, 0-1200 s",
			"NextRest: file 3, 0-6 s",
			"NextRest: file 3, 1194-1200 s",
			"NextRest: file 103, 0-1 s",
			"NextRest: file 3, 0-1200 s",
		}
		var hours []int
		for range 24 {
			time.Sleep(time.Hour)
			wishes, fetch := n.Wishes(t.Context())
			if diff := cmp.Diff(want, inSeconds(wishes)); diff != "" {
				t.Fatalf("wrong list (-want +got):\n%s", diff)
			}
			if fetch {
				hours = append(hours, time.Now().Hour())
			}
			c.err = errors.New("the database is down") // the list stays
		}
		if slices.Sort(hours); !slices.Equal(hours, []int{2, 3, 4, 5}) {
			t.Errorf("the list is fetched in the hours %v, want 2 to 5", hours)
		}
	})
}

// someProfiles gives each user profiles with these ids.
type someProfiles []int32

func (ids someProfiles) List(context.Context, int32) (all []teleplay.Profile, _ error) {
	for _, id := range ids {
		all = append(all, teleplay.Profile{ID: id})
	}
	return all, nil
}

// profileHistory is a catalog in which only profile 7 has watched something.
type profileHistory struct{ *showCatalog }

func (h profileHistory) Files(ctx context.Context, user int32, q teleplay.FileQuery) (teleplay.FileList, error) {
	if user != 7 {
		return teleplay.FileList{}, nil
	}
	return h.showCatalog.Files(ctx, user, q)
}

func TestNightListsNextEpisodesOfProfiles(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := &showCatalog{progress: map[int32]*teleplay.Progress{1: {Completed: true, Updated: time.Now()}}}
		n := NewNight(profileHistory{c}, someProfiles{6, 7}, isEarly, slog.New(slog.DiscardHandler))
		time.Sleep(time.Hour) // on the simulated clock
		if wishes, _ := n.Wishes(t.Context()); !slices.Contains(inSeconds(wishes), "NextRest: file 2, 0-1200 s") {
			t.Errorf("the list is %q, want episode 2", inSeconds(wishes))
		}
	})
}

func isEarly(t time.Time) bool { return t.Hour() >= 2 && t.Hour() < 6 }
