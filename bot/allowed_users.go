package bot

import (
	"cmp"
	"context"
	"slices"
	"sync"
	"sync/atomic"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/access"
)

// joinedPeople has the Telegram ids of the people that administrators have allowed. It is a copy of
// what the catalog stores, so the bot knows these people also while the catalog is unavailable.
type joinedPeople struct {
	reading sync.Mutex // only one goroutine reads the catalog at a time, so that an older list never replaces a newer one
	ids     atomic.Pointer[[]int64]
}

// isAllowed reports whether a person may use the bot. If Options.Allowed is empty, everybody may.
func (b *Bot) isAllowed(p teleplay.Person) bool {
	return access.IsAllowed(p.ID, b.o.Allowed, *cmp.Or(b.joined.ids.Load(), new([]int64)))
}

func (b *Bot) isAdmin(user viewer) bool { return slices.Contains(b.o.Admins, user.TelegramID) }

// readJoinRequests returns all join requests in the catalog, and updates the list that isAllowed uses.
func (b *Bot) readJoinRequests(ctx context.Context) ([]teleplay.JoinRequest, error) {
	b.joined.reading.Lock()
	defer b.joined.reading.Unlock()
	requests, err := b.o.Library.JoinRequests(ctx)
	if err != nil {
		return nil, err
	}
	ids := teleplay.JoinedPeople(requests)
	b.joined.ids.Store(&ids)
	return requests, nil
}

// watchJoinRequests reads the join requests after each commit of the catalog, until ctx ends.
func (b *Bot) watchJoinRequests(ctx context.Context) error {
	if len(b.o.Allowed) == 0 {
		return nil
	}
	return b.processOutbox(ctx, "read join requests", func(ctx context.Context) (bool, error) {
		_, err := b.readJoinRequests(ctx)
		return false, err
	})
}
