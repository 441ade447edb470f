package settings

import (
	"context"
	"log/slog"
	"os"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/settings/setting"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

func TestTrialEndsIfTheNodeDoesNotLeadInTime(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		dir := t.TempDir()
		former, _, _ := config.Read([]string{"DATA_DIR=" + dir}, dir)
		tr, began := &Trial{log: slog.New(slog.DiscardHandler)}, time.Now()
		check.OK(t, tr.begin(&former, map[string]string{"JELLYFIN_APPS": "on"}, setting.NewRecord("JELLYFIN_APPS", "on"), true))
		check.Error(t, openCluster(t, &former, tr).RestartWith(nil), teleplay.ErrUnavailable, "busy")
		// A crash right after the value was saved would be a success.
		check.Equal(t, setting.LoadRecord(dir, map[string]string{"JELLYFIN_APPS": "on"}).State, setting.Done)
		next, err := tr.Run(t.Context(), &former, func(ctx context.Context) (*config.Settings, error) {
			check.OK(t, tr.Pass(&former, false))
			<-ctx.Done()
			return nil, nil
		})
		check.OK(t, err)
		check.Equal(t, []any{next == &former, time.Since(began), tr.lastChange().State}, []any{true, trialTime, setting.Failed})
	})
}

func TestTrialDoesNotBeginWithoutAWritableFile(t *testing.T) {
	dir := t.TempDir()
	s, _, _ := config.Read([]string{"DATA_DIR=" + dir}, dir)
	check.OK(t, os.Mkdir(s.SavedPath(), 0o700))
	var tr Trial
	wantRefusal(t, dir, tr.begin(&s, nil, setting.NewRecord("JELLYFIN_APPS", "on"), true), "cannot be saved")
	check.Equal(t, tr.IsOn(), false)
}
