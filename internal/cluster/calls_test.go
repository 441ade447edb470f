package cluster

import (
	"context"
	"log/slog"
	"net"
	"testing"

	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/texts/textstest"
	"github.com/teleplay/teleplay/internal/texts/wording"
	api "github.com/teleplay/teleplay/node/api"
)

func open(t *testing.T, s config.Settings, n Network) *Cluster {
	return check.Must(Open(Options{Settings: s, Network: n, Log: slog.New(slog.DiscardHandler)}))(t)
}

// openAlone returns the cluster of a node without CLUSTER_SECRET.
func openAlone(t *testing.T) *Cluster { return open(t, config.Settings{}, Network{}) }

// openMember returns the cluster of a node that has not met another one yet.
func openMember(t *testing.T) *Cluster {
	dir := t.TempDir()
	s, _, problems := config.Read([]string{"DATA_DIR=" + dir, "CLUSTER_SECRET=a secret of at least thirty-two bytes", "CLUSTER_SEEDS=127.0.0.1:1"}, dir)
	check.Equal(t, len(problems), 0)
	return open(t, s, Network{Listen: func(string) (net.Listener, error) { return nil, nil }})
}

const doubleCall Call[int, int] = "double"

func double(_ context.Context, _ string, n int) (int, error) { return 2 * n, nil }

// receive handles a call as if another node had sent it.
func receive(t *testing.T, c *Cluster, body string) (string, error) {
	answer, err := c.callHandler(string(doubleCall))(t.Context(), [32]byte{1}, []byte(body))
	return string(answer), err
}

func TestCallIsAnsweredWhenItsFeatureHasStarted(t *testing.T) {
	c := openMember(t)
	_, err := receive(t, c, "21")
	check.Error(t, err, teleplay.ErrUnavailable, "busy")
	doubleCall.Handle(c, double)
	check.Equal(t, check.Must(receive(t, c, "21"))(t), "42")
	_, err = receive(t, c, "twenty-one")
	check.Error(t, err, teleplay.ErrInvalid, "")
}

func TestCallToTheLeaderIsAnsweredOnlyDuringItsTerm(t *testing.T) {
	c, calls := openMember(t), LeaderCalls{}
	c.ServeAPI(new(api.API))
	doubleCall.Handle(calls, double)
	end := c.SetLeading(calls)
	check.Equal(t, check.Must(receive(t, c, "21"))(t), "42")
	check.Equal(t, check.Must(doubleCall.AskLeader(t.Context(), c, 4))(t), 8)
	end()
	_, err := receive(t, c, "21")
	check.Error(t, err, teleplay.ErrUnavailable, "no_leader")
	_, err = doubleCall.AskLeader(t.Context(), c, 4)
	check.Error(t, err, teleplay.ErrUnavailable, "no_leader")
}

// The wire repeats only a call without a body.
func TestOnlyAnEmptyRequestHasNoBody(t *testing.T) {
	for want, request := range map[string]any{"": None{}, "{}": struct{}{}, "7/3": []byte("7/3"), `"a"`: "a"} {
		body := check.Must(encode(request))(t)
		check.Equal(t, []any{string(body), body == nil}, []any{want, want == ""})
	}
}

// Most errors of this package stay English, but these reach a person who plays a file.
func TestViewersErrorsAreTranslated(t *testing.T) {
	for _, err := range []error{ErrStarting, ErrNotLeading, errNoSuchPost} {
		if !textstest.Language().Has(wording.OfError(err)) {
			t.Errorf("the template lacks %q", err)
		}
	}
}
