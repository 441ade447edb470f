package fake

import (
	"context"
	"time"

	"github.com/gotd/td/tgerr"
)

// maxQueryWait is how long a query waits for the earlier queries that its invokeAfterMsg names.
// Then it fails.
const maxQueryWait = 30 * time.Second

// waitFor makes the query with the msg_id id wait until the earlier queries with the msg_ids in ids
// have run, as invokeAfterMsg demands. It returns an error if an earlier query fails or is unknown,
// or if the wait takes longer than maxQueryWait. A query may only wait for queries with a lower
// msg_id, so two queries can never wait for each other.
func (s *mtprotoSession) waitFor(ctx context.Context, id int64, ids []int64) *tgerr.Error {
	if len(ids) == 0 {
		return nil
	}
	over := time.NewTimer(maxQueryWait)
	defer over.Stop()
	for _, earlier := range ids {
		s.mu.Lock()
		q := s.queries[earlier]
		s.mu.Unlock()
		if q == nil || earlier >= id {
			return errWaitFailed
		}
		select {
		case <-q.done:
		case <-over.C:
			return errWaitTimeout
		case <-ctx.Done():
			return errWaitTimeout
		}
		s.mu.Lock()
		failed := q.failed
		s.mu.Unlock()
		if failed {
			return errWaitFailed
		}
	}
	return nil
}

var (
	errWaitFailed  = tgerr.New(400, "MSG_WAIT_FAILED")
	errWaitTimeout = tgerr.New(400, "MSG_WAIT_TIMEOUT")
)
