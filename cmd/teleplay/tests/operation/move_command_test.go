package operation_test

import (
	"context"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/cli"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/commands"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/leader"
	"github.com/teleplay/teleplay/internal/library"
	"github.com/teleplay/teleplay/internal/move"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// instantMover is done as soon as it has started, and has one lost file more than a page.
type instantMover struct {
	library.Mover
	channel atomic.Int64
}

func (m *instantMover) Status(context.Context) (move.Status, error) {
	if m.channel.Load() == 0 {
		return move.Status{State: move.Idle, Channel: -1001000000001}, nil
	}
	return move.Status{State: move.Done, Channel: m.channel.Load(), Moved: 7}, nil
}

func (m *instantMover) Preview(_ context.Context, channel int64) (move.Preview, error) {
	if channel != -1002000000001 {
		return move.Preview{}, teleplay.Fail(teleplay.ErrConflict, "", "Add the bot.")
	}
	return move.Preview{Title: "New", FromHome: move.Amount{Files: 7}}, nil
}

func (m *instantMover) Start(_ context.Context, channel int64) error {
	m.channel.Store(channel)
	return nil
}

func (m *instantMover) Lost(_ context.Context, _ int32, page, perPage int) ([]move.LostFile, int, error) {
	if page == 1 {
		return make([]move.LostFile, perPage), perPage + 1, nil
	}
	return []move.LostFile{{Owner: "Ada", Path: "Last\x1b.mkv", Source: "/disk/last.mkv"}}, perPage + 1, nil
}

func TestMoveCommand(t *testing.T) {
	mover := &instantMover{}
	node := httptest.NewServer(leader.MoveHandler(proctest.Secret, func() library.Mover { return mover }))
	defer node.Close()
	secret := proctest.Secret
	run := func(args, typed string, code int, want string) {
		t.Helper()
		var out strings.Builder
		env := []string{
			"TELEGRAM_API_ID=1", "TELEGRAM_API_HASH=" + proctest.Secret,
			"TELEGRAM_BOT_TOKEN=1:" + proctest.Secret, "TELEGRAM_STORAGE_CHANNEL_ID=-1001000000001",
			"AUTH_USERS=1", "JWT_SECRET=" + secret, "DATA_DIR=" + t.TempDir(), "PRIVATE_BIND=" + node.Listener.Addr().String(),
		}
		p := cli.Program{Args: strings.Fields(args), Env: env, Stdin: strings.NewReader(typed), Stdout: &out, Stderr: &out}
		if got := commands.Run(t.Context(), &p); got != code || !strings.Contains(out.String(), want) {
			t.Errorf("teleplay %s ended with %d, want %d and %q:\n%.1000s", args, got, code, want, &out)
		}
	}
	run("move @films", "", 2, "begins with -100")
	run("move -1001000000001 --yes", "", 2, "the storage channel already")
	run("move -1002000000002 --yes", "", 1, "teleplay: Add the bot.")
	run("move -1002000000001", "no\n", 2, `will move to the channel "New"`)
	run("move -1002000000001", "", 2, "add --yes")
	run("move", "", 0, "has never moved")
	run("move https://t.me/c/2000000001/5", "yes\n", 0, "has moved to the channel -1002000000001")
	run("move -1002000000001", "", 0, "7 moved")
	run("move", "", 0, "Last?.mkv  /disk/last.mkv")
	mover.channel.Store(0)
	run("move --yes -1002000000001", "", 0, "The move has begun")
	secret += "x"
	run("move", "", 1, "another JWT_SECRET")
	node.Close()
	run("move", "", 1, "Start the leader")
}

func TestMoveCallsNeedTheSecret(t *testing.T) {
	mover, now := &instantMover{}, time.Now()
	for method, uri := range map[string]string{"POST": "/move/start?channel=-1002000000001", "GET": "/move/lost?page=2"} {
		for name, c := range map[string]struct{ secret, token string }{
			"no token":                {proctest.Secret, ""},
			"another secret":          {proctest.Secret, leader.MoveToken("other", method, uri, now)},
			"another request's token": {proctest.Secret, leader.MoveToken(proctest.Secret, method, uri+"0", now)},
			"an old token":            {proctest.Secret, leader.MoveToken(proctest.Secret, method, uri, now.Add(-2*time.Minute))},
			"a node without a secret": {"", leader.MoveToken("", method, uri, now)},
		} {
			w, r := httptest.NewRecorder(), httptest.NewRequest(method, uri, nil)
			r.Header.Set("Authorization", "Bearer "+c.token)
			leader.MoveHandler(c.secret, func() library.Mover { return mover })(w, r)
			if w.Code != http.StatusForbidden || mover.channel.Load() != 0 {
				t.Errorf("%s %s with %s: status %d, channel %d", method, uri, name, w.Code, mover.channel.Load())
			}
		}
	}
}
