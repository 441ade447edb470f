package dial

import (
	"context"
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/internal/testkit/check"
)

// turnTimes returns after how long each of the next turns comes.
func turnTimes(ctx context.Context, d *DataCentre, count int) string {
	var times []time.Duration
	for start := time.Now(); len(times) < count && d.WaitTurn(ctx); {
		times = append(times, time.Since(start))
	}
	return fmt.Sprint(times)
}

func TestTurnsComeInABurstButNotAfterAPause(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var d DataCentre
		check.Equal(t, turnTimes(t.Context(), &d, 10), "[0s 0s 0s 0s 0s 0s 0s 0s 500ms 1s]")
		d.ConnectRefused()
		check.Equal(t, turnTimes(t.Context(), &d, 1), "[1s]")
		d.ConnectRefused()
		d.ConnectFailed() // its shorter pause changes nothing
		check.Equal(t, turnTimes(t.Context(), &d, 3), "[2s 2.5s 3s]")
		<-time.After(time.Minute)
		check.Equal(t, turnTimes(t.Context(), &d, 9), "[0s 0s 0s 0s 0s 0s 0s 0s 500ms]")
	})
}

func TestAPauseAlsoHoldsACallerThatWaitsAlready(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var d DataCentre
		turnTimes(t.Context(), &d, connectBurst)
		time.AfterFunc(100*time.Millisecond, d.ConnectFailed)
		ctx, cancel := context.WithTimeout(t.Context(), 2*time.Second)
		defer cancel()
		check.Equal(t, turnTimes(ctx, &d, 9), "[1.1s 1.6s]")
	})
}
