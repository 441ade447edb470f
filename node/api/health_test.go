package api_test

import (
	"context"
	"errors"
	"strings"
	"testing"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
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
