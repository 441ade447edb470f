package clientconn

import (
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/internal/testkit/needs"
)

func TestRoundHasTheBusyClientsInTheOrderOfTheirPreviousResponses(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var q turns
		servedBefore := func(d time.Duration) *turn { return &turn{last: time.Now().Add(-d)} }
		first, second, third := servedBefore(busyTime-1), servedBefore(time.Millisecond), servedBefore(0)
		q.join(second) // nobody begins this round
		for _, client := range []*turn{third, new(turn), servedBefore(busyTime), first} {
			go q.wait(client)
			synctest.Wait()
		}
		round := q.gather()
		if want := []*turn{first, second, third}; !slices.Equal(round, want) {
			t.Errorf("the round is %v, want %v", round, want)
		}
		for _, client := range round {
			client.begin <- struct{}{}
		}
	})
}

// If a turn were lost, synctest would report a deadlock.
func TestEveryTurnComesWhileOtherClientsLeave(t *testing.T) {
	needs.RaceDetector(t)
	synctest.Test(t, func(*testing.T) {
		var q turns
		var clients sync.WaitGroup
		for responses := range 100 {
			clients.Go(func() {
				var own turn
				for range responses {
					q.wait(&own)
				}
			})
		}
		clients.Wait()
	})
}
