package telegram

import (
	"cmp"
	"context"
	"fmt"
	"sync"

	"github.com/gotd/td/tg"
	"github.com/teleplay/teleplay/internal/recent"
	"github.com/teleplay/teleplay/internal/telegram/internal/tgconv"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// userCache remembers the names and access hashes of users that Telegram has sent. The zero value
// is ready.
type userCache struct {
	mu    sync.Mutex // calls of add take turns
	users recent.Map[int64, cachedUser]
}

type cachedUser struct {
	person     teleplay.Person
	accessHash int64
}

// add adds users to the cache. It skips users whose data is too incomplete to send them messages.
func (c *userCache) add(users []tg.UserClass) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, u := range users {
		u, ok := u.(*tg.User)
		if !ok || u.Min || u.AccessHash == 0 {
			continue
		}
		person := tgconv.PersonOf(u)
		person.Language = cmp.Or(person.Language, c.users.Get(u.ID).person.Language) // Telegram often leaves it out
		c.users.Put(u.ID, cachedUser{person, u.AccessHash})
	}
}

// person returns the names of a user from the cache. For an unknown user it returns only the id.
func (c *userCache) person(id int64) teleplay.Person {
	if k, ok := c.users.Lookup(id); ok {
		return k.person
	}
	return teleplay.Person{ID: id}
}

// accessHash returns 0 for an unknown user.
func (c *userCache) accessHash(id int64) int64 { return c.users.Get(id).accessHash }

// inputPeer returns a user's id and access hash, which requests for this user must contain. If the
// user is not in the cache, it asks Telegram with access hash 0, which bots may do for users who
// have written to them.
func (c *userCache) inputPeer(ctx context.Context, api *tg.Client, id int64) (*tg.InputPeerUser, error) {
	for asked := false; ; asked = true {
		if k, ok := c.users.Lookup(id); ok {
			return &tg.InputPeerUser{UserID: id, AccessHash: k.accessHash}, nil
		}
		if asked {
			return &tg.InputPeerUser{UserID: id}, nil
		}
		users, err := api.UsersGetUsers(ctx, []tg.InputUserClass{&tg.InputUser{UserID: id}})
		if err != nil {
			return nil, fmt.Errorf("ask Telegram for user %d: %w", id, err)
		}
		c.add(users)
	}
}
