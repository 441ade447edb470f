package catalog_test

import (
	"math"
	"testing"
	"time"

	"github.com/teleplay/teleplay"
)

// addMissingPlays adds the plays for rows that a test has written into watch_progress.
const addMissingPlays = `INSERT INTO plays (id, user_id, origin_id, file_id, position, duration, completed, ended, client_at, updated_at, work_id, kind)
	SELECT p.id, p.user_id, f.id, f.id, p.position, p.duration, p.completed, p.completed, p.client_at, p.updated_at,
		CASE WHEN f.role = 'episode' THEN f.work_id END, CASE WHEN f.role = 'episode' THEN f.role ELSE '' END
	FROM watch_progress p JOIN files f ON f.id = p.file_id WHERE NOT EXISTS (SELECT 1 FROM plays WHERE file_id = f.id)`

func testProgress(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	type save struct {
		position, duration float64
		completed          *bool
		want               bool
	}
	yes, no := ptr(true), ptr(false)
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
		u := tc.upload(tc.a, name)
		u.File.Duration = c.length
		f := must(tc.AddFile(ctx, u))(t)
		equal(t, must(tc.Progress(ctx, tc.a, f.ID))(t), teleplay.Progress{User: tc.a, File: f.ID})
		var id int32
		for i, s := range c.saves {
			tc.clock.advance(time.Second)
			p := must(tc.SaveProgress(ctx, tc.a, f.ID, teleplay.ProgressUpdate{Position: s.position, Duration: s.duration, Completed: s.completed}))(t)
			if p.Completed != s.want || p.Position != s.position || p.Updated != tc.clock.Now() || p.ID == 0 || id != 0 && p.ID != id {
				t.Errorf("%s: after report %d of the player, the stored playback position is wrong: %+v", name, i, p)
			}
			id = p.ID
			equal(t, must(tc.Progress(ctx, tc.a, f.ID))(t), p)
			equal(t, must(tc.File(ctx, tc.a, f.ID))(t).Progress, &p)
		}
	}
	f := tc.file(t, tc.a, "x", 0)
	equal(t, must(tc.SaveProgress(ctx, tc.a, f.ID, teleplay.ProgressUpdate{Position: 1e6}))(t).Position, f.Duration)
	for _, bad := range []float64{-1, math.NaN(), math.Inf(1), 1e18} {
		_, err := tc.SaveProgress(ctx, tc.a, f.ID, teleplay.ProgressUpdate{Position: bad})
		wantErr(t, err, teleplay.ErrInvalid, "")
		_, err = tc.SaveProgress(ctx, tc.a, f.ID, teleplay.ProgressUpdate{Duration: bad})
		wantErr(t, err, teleplay.ErrInvalid, "")
	}
	rev := tc.rev(t, tc.a)
	ok(t, tc.ForgetProgress(ctx, tc.a, f.ID))
	ok(t, tc.ForgetProgress(ctx, tc.a, f.ID))
	equal(t, must(tc.Progress(ctx, tc.a, f.ID))(t), teleplay.Progress{User: tc.a, File: f.ID})
	must(tc.SaveProgress(ctx, tc.a, f.ID, teleplay.ProgressUpdate{Position: 1}))(t)
	equal(t, tc.eventsSince(t, tc.a, rev), []teleplay.Event{{Kind: "progress", Action: "removed", ID: f.ID}, {Kind: "progress", Action: "changed", ID: f.ID}})
}

// SaveProgress ignores a player's report that is older than the stored one. A player whose clock is
// ahead does not block later reports.
func testProgressStale(t *testing.T, tc *testCatalog) {
	ctx := t.Context()
	f := tc.file(t, tc.a, "x", 0)
	now := tc.clock.Now()
	save := func(position float64, at time.Time) float64 {
		t.Helper()
		return must(tc.SaveProgress(ctx, tc.a, f.ID, teleplay.ProgressUpdate{Position: position, At: at}))(t).Position
	}
	equal(t, save(10, now.Add(-time.Minute)), 10.0)
	rev := tc.rev(t, tc.a)
	equal(t, save(20, now.Add(-2*time.Minute)), 10.0)
	equal(t, tc.rev(t, tc.a), rev)
	equal(t, save(30, now.Add(-time.Minute)), 30.0)
	equal(t, save(40, now.Add(time.Hour)), 40.0)
	tc.clock.advance(time.Second)
	equal(t, save(50, tc.clock.Now()), 50.0)

	tc.clock.advance(-time.Hour) // the node's clock was an hour ahead and has been corrected
	equal(t, save(60, time.Time{}), 60.0)
	equal(t, save(70, tc.clock.Now().Add(-time.Minute)), 60.0)
	tc.clock.advance(time.Second)
	equal(t, save(80, tc.clock.Now()), 80.0)
}
