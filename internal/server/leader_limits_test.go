package server

import (
	"path/filepath"
	"testing"
	"time"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/keep"
	"github.com/teleplay/teleplay/internal/settings/setting"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func TestLimitsReachThePartsOfThisLeaderAndTheNext(t *testing.T) {
	dir := t.TempDir()
	db := check.Must(catalog.Lead(t.Context(), catalog.Options{URL: "sqlite:///" + filepath.Join(dir, "library.db")}))(t)
	defer db.Close()
	lead := func() *LeaderTasks {
		s, _, _ := config.Read(nil, t.TempDir())
		l := &LeaderTasks{DB: db, o: LeaderOptions{Settings: &s}}
		check.OK(t, l.addLimits(t.Context()))
		l.limits.planner = keep.New(l.o.Planning)
		return l
	}
	first, midnight := lead(), time.Date(2020, 1, 1, 0, 0, 0, 0, time.UTC)
	check.Equal(t, []any{first.o.Telegram.UploadLimit(), first.limits.isNight(midnight)}, []any{int64(0), false})
	for name, value := range map[string]string{"FILL_RATE": "2MiB", "FILL_PER_DAY": "1GiB", "UPLOAD_RATE": "1MiB", "NIGHT_HOURS": "23-5"} {
		check.Must(first.limits.Change(t.Context(), setting.Change{Name: name, Value: value}))(t)
	}
	next := lead()
	for _, l := range []*LeaderTasks{first, next} {
		check.Equal(t, []any{l.o.Telegram.UploadLimit(), l.limits.isNight(midnight)}, []any{int64(1 << 20), true})
	}
	check.Equal(t, []int64{next.o.Planning.Rate, next.o.Planning.PerDay}, []int64{2 << 20, 1 << 30})
}
