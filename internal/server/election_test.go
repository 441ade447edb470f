package server

import (
	"context"
	"errors"
	"log/slog"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/internal/cluster"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/leader"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// newTestElection returns the election of a node without a cluster.
func newTestElection(open func(context.Context) (*leader.Leader, error)) *election {
	return &election{cluster: &cluster.Cluster{Options: cluster.Options{Log: slog.New(slog.DiscardHandler)}}, settings: new(config.Settings), open: open}
}

// TestNodeThatCannotLead checks a node that cannot open the database after the previous leader is
// gone. If the node has already run for more than a minute, it must continue, because people watch
// films on it. If it has just started, it must end with the error.
func TestNodeThatCannotLead(t *testing.T) {
	wrong := errors.New("another password")
	for waited, want := range map[time.Duration]error{0: wrong, 24 * time.Hour: nil} {
		synctest.Test(t, func(t *testing.T) {
			ctx, cancel := context.WithTimeout(t.Context(), 25*time.Hour)
			defer cancel()
			tries := 0
			e := newTestElection(func(context.Context) (*leader.Leader, error) {
				if tries++; tries == 1 {
					time.Sleep(waited) // the first attempt to lead takes this long, because another node leads
				}
				return nil, wrong
			})
			err := e.leadRepeatedly(ctx)
			if err != want || (tries > 50) != (want == nil) {
				t.Errorf("a node got its first error %v after its start; it returned %v after %d attempts to lead", waited, err, tries)
			}
		})
	}
}

// TestPauseAfterHandover checks that a node that has handed over the lead waits for candidateTime
// before it tries to lead again.
func TestPauseAfterHandover(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithCancel(t.Context())
		var e *election
		e = newTestElection(func(context.Context) (*leader.Leader, error) {
			if e.handedOverAt.IsZero() {
				e.handedOverAt = time.Now()
			} else {
				cancel()
			}
			return nil, teleplay.ErrUnavailable
		})
		err := e.leadRepeatedly(ctx)
		if waited := time.Since(e.handedOverAt); err != nil || waited != candidateTime {
			t.Errorf("the node tried to lead again after %v, want %v; error %v", waited, candidateTime, err)
		}
	})
}
