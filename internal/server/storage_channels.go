package server

import "github.com/teleplay/teleplay/internal/posts"

// followStorage tells this node, and through it the others, which storage channels the catalog has.
func (l *LeaderTasks) followStorage(storage posts.Storage) error {
	if storage.First == 0 || !storage.Has(int64(l.o.Settings.Channel)) {
		return nil // a new library, or one that Bind refuses
	}
	return l.o.Settings.SaveStorage(storage)
}
