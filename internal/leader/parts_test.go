package leader

import (
	"log/slog"
	"path/filepath"
	"testing"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/keep"
	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/settings"
	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func TestStoredLimitsReachThePlannerAndTheMainBot(t *testing.T) {
	ctx := t.Context()
	db := check.Must(catalog.Lead(ctx, catalog.Options{URL: "sqlite:///" + filepath.Join(t.TempDir(), "library.db")}))(t)
	defer db.Close()
	check.OK(t, db.Bind(ctx, 1, -1001, func() error { return nil }))
	for name, value := range map[string]string{"FILL_RATE": "2MiB", "FILL_PER_DAY": "1GiB", "UPLOAD_RATE": "1MiB"} {
		check.OK(t, db.Nodes.SetLimit(ctx, name, value))
	}
	limits := check.Must(settings.LoadLimits(ctx, db, config.Settings{}, slog.New(slog.DiscardHandler)))(t)

	planning := plannerOptions(db, Options{}, keep.NewWatchers(db, nil), limits)
	mainBot := check.Must(mainBotOptions(ctx, db, telegram.Options{}, posts.Storage{}, limits))(t)
	check.Equal(t, []int64{planning.Rate, planning.PerDay, mainBot.UploadLimit()}, []int64{2 << 20, 1 << 30, 1 << 20})
	if planning.Releasable == nil || planning.Gone == nil || planning.Forbidden == nil {
		t.Error("the planner cannot ask the catalog before it releases or fetches a post")
	}
}
