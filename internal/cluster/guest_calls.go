package cluster

import (
	"context"

	"github.com/teleplay/teleplay/internal/cluster/machines"
)

// guestCall forwards the request of a guest (an invited machine that has not joined yet) to the leader. The guest contacts the node
// that made its invitation, but another node may lead by now.
const guestCall Call[[]byte, []byte] = "guest"

// handleGuest forwards to the leader a request from a guest: an invited machine that has not joined the cluster yet.
// While there is no leader, it returns ErrStarting, so that the guest retries.
func (c *Cluster) handleGuest(ctx context.Context, _ [32]byte, body []byte) ([]byte, error) {
	answer, err := guestCall.AskLeader(ctx, c, body)
	if err == ErrNotLeading {
		return nil, ErrStarting
	}
	return answer, err
}

// AnswerGuests registers the leader's handler for the requests of invited machines.
func (c *Cluster) AnswerGuests(calls LeaderCalls, service *machines.Service) {
	guestCall.Handle(calls, func(ctx context.Context, _ string, body []byte) ([]byte, error) {
		if c.IsRestarting() {
			return nil, ErrStarting
		}
		return service.AnswerGuest(ctx, body)
	})
}
