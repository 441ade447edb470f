package plays_test

import (
	"math"
	"testing"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/catalogtest"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func TestProgress(t *testing.T) { catalogtest.Run(t, testProgress) }

func testProgress(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	type save struct {
		position, duration float64
		completed          *bool
		want               bool
	}
	yes, no := new(true), new(false)
	for name, c := range map[string]struct {
		length float64
		saves  []save
	}{
		"below 90 %": {100, []save{{89, 0, nil, false}}},
		"at 90 %":    {100, []save{{90, 0, nil, true}}},
		"the duration reported by the player counts":            {1000, []save{{90, 100, nil, true}}},
		"the last reported duration is kept":                    {1000, []save{{1, 100, nil, false}, {90, 0, nil, true}}},
		"completed, then not completed when the player closes":  {100, []save{{99, 0, yes, true}, {99, 0, no, true}}},
		"completed early by the player":                         {100, []save{{30, 0, yes, true}}},
		"not completed according to the player, but at the end": {100, []save{{95, 0, no, true}}},
		"watched again from the start":                          {100, []save{{95, 0, nil, true}, {70, 0, nil, true}}},
		"unknown duration, completed by the player":             {0, []save{{500, 0, yes, true}, {500, 0, no, true}, {70, 0, no, true}}},
		"unknown duration":                                      {0, []save{{5000, 0, nil, false}}},
		"position at the end":                                   {100, []save{{100, 0, nil, true}}},
	} {
		u := tc.NextUpload(tc.A, name)
		u.File.Duration = c.length
		f := check.Must(tc.AddFile(ctx, u))(t)
		check.Equal(t, check.Must(tc.Progress(ctx, tc.A, f.ID))(t), teleplay.Progress{User: tc.A, File: f.ID})
		var id int32
		for i, s := range c.saves {
			tc.Clock.Advance(time.Second)
			p := check.Must(tc.SaveProgress(ctx, tc.A, f.ID, teleplay.ProgressUpdate{Position: s.position, Duration: s.duration, Completed: s.completed}))(t)
			if p.Completed != s.want || p.Position != s.position || p.Updated != tc.Clock.Now() || p.ID == 0 || (id != 0 && p.ID != id) {
				t.Errorf("%s: after report %d of the player, the stored playback position is wrong: %+v", name, i, p)
			}
			id = p.ID
			check.Equal(t, check.Must(tc.Progress(ctx, tc.A, f.ID))(t), p)
			check.Equal(t, check.Must(tc.File(ctx, tc.A, f.ID))(t).Progress, &p)
		}
	}
	f := tc.NewFile(t, tc.A, "x", 0)
	check.Equal(t, check.Must(tc.SaveProgress(ctx, tc.A, f.ID, teleplay.ProgressUpdate{Position: 1e6}))(t).Position, f.Duration)
	for _, bad := range []float64{-1, math.NaN(), math.Inf(1), 1e18} {
		_, err := tc.SaveProgress(ctx, tc.A, f.ID, teleplay.ProgressUpdate{Position: bad})
		check.Error(t, err, teleplay.ErrInvalid, "")
		_, err = tc.SaveProgress(ctx, tc.A, f.ID, teleplay.ProgressUpdate{Duration: bad})
		check.Error(t, err, teleplay.ErrInvalid, "")
	}
	rev := tc.RevOf(t, tc.A)
	check.OK(t, tc.ForgetProgress(ctx, tc.A, f.ID))
	check.OK(t, tc.ForgetProgress(ctx, tc.A, f.ID))
	check.Equal(t, check.Must(tc.Progress(ctx, tc.A, f.ID))(t), teleplay.Progress{User: tc.A, File: f.ID})
	check.Must(tc.SaveProgress(ctx, tc.A, f.ID, teleplay.ProgressUpdate{Position: 1}))(t)
	check.Equal(t, tc.EventsSince(t, tc.A, rev),
		[]teleplay.Event{{Kind: "progress", Action: "removed", ID: f.ID}, {Kind: "progress", Action: "changed", ID: f.ID}})
}

// SaveProgress ignores a player's report that is older than the stored one. A player whose clock is
// ahead does not block later reports.
func TestProgressStale(t *testing.T) { catalogtest.Run(t, testProgressStale) }

func testProgressStale(t *testing.T, tc *catalogtest.Catalog) {
	ctx := t.Context()
	f := tc.NewFile(t, tc.A, "x", 0)
	now := tc.Clock.Now()
	save := func(position float64, at time.Time) float64 {
		t.Helper()
		return check.Must(tc.SaveProgress(ctx, tc.A, f.ID, teleplay.ProgressUpdate{Position: position, At: at}))(t).Position
	}
	check.Equal(t, save(10, now.Add(-time.Minute)), 10.0)
	rev := tc.RevOf(t, tc.A)
	check.Equal(t, save(20, now.Add(-2*time.Minute)), 10.0)
	check.Equal(t, tc.RevOf(t, tc.A), rev)
	check.Equal(t, save(30, now.Add(-time.Minute)), 30.0)
	check.Equal(t, save(40, now.Add(time.Hour)), 40.0)
	tc.Clock.Advance(time.Second)
	check.Equal(t, save(50, tc.Clock.Now()), 50.0)

	tc.Clock.Advance(-time.Hour) // the node's clock was an hour ahead and has been corrected
	check.Equal(t, save(60, time.Time{}), 60.0)
	check.Equal(t, save(70, tc.Clock.Now().Add(-time.Minute)), 60.0)
	tc.Clock.Advance(time.Second)
	check.Equal(t, save(80, tc.Clock.Now()), 80.0)
}
