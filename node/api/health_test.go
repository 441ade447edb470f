package api_test

import (
	"context"
	"errors"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/node/api"
)

func TestReady(t *testing.T) {
	failing := false
	srv := newTestServer(t, func(o *apitest.Options) {
		o.Options.Checks = map[string]func(context.Context) error{
			"catalog": func(context.Context) error { return nil },
			"telegram": func(context.Context) error {
				if failing {
					return errors.Join(errors.New("dial 10.0.0.1: internals"), teleplay.ErrUnavailable)
				}
				return nil
			},
		}
	})
	srv.WantStatus(200, apitest.Call{Method: "GET", Path: "/health"})
	srv.WantStatus(200, apitest.Call{Method: "GET", Path: "/ready"})
	failing = true
	a := srv.WantStatus(503, apitest.Call{Method: "GET", Path: "/ready"})
	if !strings.Contains(string(a.Bytes), `"telegram":{"ok":false`) || strings.Contains(string(a.Bytes), "internals") {
		t.Errorf("/ready must report without internal details that the check telegram has failed, but returned %s", a.Bytes)
	}
}

func TestNodeThatBeginsToLeadDuringReadyChecksItsBot(t *testing.T) {
	started := make(chan *api.API, 1)
	srv := newTestServer(t).AnotherNode(func(o *apitest.Options) {
		parts := o.Leader
		parts.Checks = map[string]func(context.Context) error{"bot": func(context.Context) error { return teleplay.ErrUnavailable }}
		o.Catalog = nil
		o.Options.Checks = map[string]func(context.Context) error{"slow": func(context.Context) error {
			_, err := (<-started).Lead(t.Context(), parts)
			return err
		}}
	})
	started <- srv.API
	if a := srv.WantStatus(503, apitest.Call{Method: "GET", Path: "/ready"}); !strings.Contains(string(a.Bytes), `"bot":{"ok":false`) {
		t.Errorf("/ready does not report the bot: %s", a.Bytes)
	}
}
