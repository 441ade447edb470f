package admin

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/internal/move"
)

func TestMoveProgressWaitsForARestart(t *testing.T) {
	for away, want := range map[time.Duration]string{30 * time.Second: "2 moved, 0 lost.\n<nil>", time.Hour: "shows how far it is."} {
		synctest.Test(t, func(t *testing.T) {
			var out strings.Builder
			stop := time.Now().Add(5 * time.Minute)
			err := showMoveProgress(t.Context(), &out, func(_ context.Context, _, _ string, answer any) error {
				switch since := time.Since(stop); {
				case since < 0:
					*answer.(*move.Status) = move.Status{State: move.Moving, Left: 2}
				case since < away:
					return errors.New("no node")
				default:
					*answer.(*move.Status) = move.Status{State: move.Done, Moved: 2}
				}
				return nil
			})
			if got := fmt.Sprint(out.String(), err); !strings.HasSuffix(got, want) || strings.Count(got, "2 left") != 1 {
				t.Errorf("with a node that is away for %v, the command prints:\n%s", away, got)
			}
		})
	}
}
