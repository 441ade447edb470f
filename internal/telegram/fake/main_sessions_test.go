package fake

import (
	"testing"
	"time"

	"github.com/gotd/td/bin"
	gotdcodec "github.com/gotd/td/proto/codec"
	"github.com/gotd/td/tg"
)

// TestMainSessionsAreLimited: each call comes from a new session of one auth key.
func TestMainSessionsAreLimited(t *testing.T) {
	part := &tg.UploadSaveFilePartRequest{FileID: 1, Bytes: make([]byte, 1024)}
	for settings, want := range map[string][]string{
		`{}`:                           {"ok", "ok", "ok", "ok"},
		`{"limit_main_sessions":true}`: {"ok", "ok", errDuplicated},
		`{"limit_main_sessions":true,"tmp_sessions":2}`: {"ok", "ok", "ok", errDuplicated},
	} {
		withServer(t, Options{}, func(t *testing.T, w *testServer) {
			must(w.world.changeSettings([]byte(settings)))(t)
			k := must(w.keyring.newLoggedIn(2, mainBot))(t)
			for i, call := range []bin.Object{getStateCall, part, getStateCall, getStateCall}[:len(want)] {
				c := newClient(t, w.framed(2, gotdcodec.Intermediate{}), k.key, k.salt(time.Now()))
				c.nearestDC(c.send(layered(tg.Layer, nearest)))
				if got := c.result(c.send(call)); got != want[i] {
					t.Errorf("with the settings %s, the call of session %d returned %s, want %s", settings, i, got, want[i])
				}
			}
		})
	}
}

func TestTmpSessionsAreTold(t *testing.T) {
	b := newTestWorld(t, Options{})
	b.addresses = func() []tg.DCOption { return nil }
	must(b.changeSettings([]byte(`{"tmp_sessions":3}`)))(t)
	if config := must(do[*tg.Config](b, 0, 2, &tg.HelpGetConfigRequest{}))(t); config.TmpSessions != 3 {
		t.Errorf("getConfig has tmp_sessions %d, want 3", config.TmpSessions)
	}
}

func TestMovedBot(t *testing.T) {
	b := newTestWorld(t, Options{})
	if _, err := b.changeBot(mainBot, []byte(`{"dc":3}`)); err == nil {
		t.Error("a bot was moved to a DC that does not exist")
	}
	must(b.changeBot(mainBot, []byte(`{"dc":4}`)))(t)
	_, err := do[bin.Encoder](b, mainBot, 2, getStateCall)
	refused(t, err, 303, "USER_MIGRATE_4")
	must(do[*tg.UpdatesState](b, mainBot, 4, getStateCall))(t)
}
