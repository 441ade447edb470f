package bot

import (
	"context"
	"slices"
	"sync"
	"sync/atomic"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// joinedPeople says who may use the library. It is a copy of what the catalog stores, so the bot
// knows these people also while the catalog is unavailable.
type joinedPeople struct {
	reading sync.Mutex                      // only one goroutine reads the catalog at a time, so that an older list never replaces a newer one
	people  atomic.Pointer[teleplay.People] // nil = the catalog has not been read yet
}

func (b *Bot) people() teleplay.People {
	if p := b.joined.people.Load(); p != nil {
		return *p
	}
	return teleplay.People{Users: b.o.Allowed, Admins: b.o.Admins}
}

// isAllowed reports whether a person may use the bot.
func (b *Bot) isAllowed(p teleplay.Person) bool { return b.people().Allows(p.ID) }

func (b *Bot) isAdmin(user viewer) bool { return b.people().IsAdmin(user.TelegramID) }

// readJoinRequests updates what people returns. Its result has the join requests of all who are no administrators, so
// that no list offers to remove one.
func (b *Bot) readJoinRequests(ctx context.Context) ([]teleplay.JoinRequest, error) {
	b.joined.reading.Lock()
	defer b.joined.reading.Unlock()
	requests, err := b.o.Catalog.JoinRequests(ctx)
	if err != nil {
		return nil, err
	}
	people := b.people().With(requests)
	b.joined.people.Store(&people)
	return slices.DeleteFunc(requests, func(r teleplay.JoinRequest) bool { return people.IsAdmin(r.Person.ID) }), nil
}

// watchJoinRequests reads the join requests after each commit of the catalog, until ctx ends.
func (b *Bot) watchJoinRequests(ctx context.Context) error {
	if b.people().IsOpen() { // no request changes anything, and findAdministrator reads the administrator
		return nil
	}
	return b.processOutbox(ctx, "read join requests", func(ctx context.Context) (bool, error) {
		_, err := b.readJoinRequests(ctx)
		return false, err
	})
}
