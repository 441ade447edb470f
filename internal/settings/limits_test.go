package settings

import (
	"log/slog"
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
	lead := func() *Limits {
		s, _, _ := config.Read(nil, t.TempDir())
		return check.Must(LoadLimits(t.Context(), db, s, slog.New(slog.DiscardHandler)))(t)
	}
	first, midnight := lead(), time.Date(2020, 1, 1, 0, 0, 0, 0, time.UTC)
	check.Equal(t, []any{first.UploadRate(), first.IsNight(midnight)}, []any{int64(0), false})
	page := first.Page(nil, keep.New(keep.Options{}))
	for name, value := range map[string]string{"FILL_RATE": "2MiB", "FILL_PER_DAY": "1GiB", "UPLOAD_RATE": "1MiB", "NIGHT_HOURS": "23-5"} {
		check.Must(page.Change(t.Context(), setting.Change{Name: name, Value: value}))(t)
	}
	for _, l := range []*Limits{first, lead()} {
		rate, perDay := l.Fill()
		check.Equal(t, []any{l.UploadRate(), l.IsNight(midnight), rate, perDay}, []any{int64(1 << 20), true, int64(2 << 20), int64(1 << 30)})
	}
}
