package leader

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/ingest"
	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// forgottenMove returns the error that stops a leader whose database is older than the library's move to the given storage
// channel. Such a database would take the library back to the old channel, and lose the files in the new one. The leader
// learns of the move from its data directory, or from the list of backups that is pinned in the old channel.

func forgottenMove(channel int64) *teleplay.Error {
	e := teleplay.Fail(teleplay.ErrConflict, "library_moved",
		fmt.Sprintf("the library has moved to the storage channel %d, but this database is from before that move", channel))
	e.Hint = "run teleplay restore for the newest backup, or teleplay rebuild to keep this database and add the newer files"
	return e
}

// ForgottenMoves returns the storage channels to which the library has moved since the catalog's current one.
// It compares two lists of storage channels: the one saved in the data directory, and the catalog's.
func ForgottenMoves(saved, inCatalog posts.Storage) []int64 {
	if saved.First != inCatalog.First || !saved.Has(inCatalog.Current()) {
		return nil
	}
	return saved.Later[slices.Index(saved.Later, inCatalog.Current())+1:]
}

// CheckKnowsMoves fails if the catalog is older than the library's last move to another storage channel. It compares the
// catalog's storage channels with those saved in the data directory.
func CheckKnowsMoves(ctx context.Context, s *config.Settings, db *catalog.DB) error {
	storage, err := db.Storage(ctx)
	if saved := s.Storage(); err == nil && len(ForgottenMoves(saved, storage)) > 0 {
		return forgottenMove(saved.Current())
	}
	return err
}

// backupChannel is the main bot's access to the storage channel, with the extra checks that backups need.
type backupChannel struct{ *telegram.MainBot }

// postsPerRequest is the maximum number of posts that Telegram returns for one request.
const postsPerRequest = 200

// CheckUnmoved verifies that the library has never used the given channel as its storage channel. It returns nil only if
// it can read the whole channel and finds no post by TelePlay there.
func (c backupChannel) CheckUnmoved(ctx context.Context, channel int64) error {
	_, last, err := c.Channels().Posts(ctx, channel, []int32{1})
	for ; last > 0 && err == nil; last -= postsPerRequest {
		var ids []int32
		for id := max(1, last-postsPerRequest+1); id <= last; id++ {
			ids = append(ids, id)
		}
		var page []teleplay.Post
		if page, _, err = c.Channels().Posts(ctx, channel, ids); slices.ContainsFunc(page, ingest.IsOwnPost) {
			return forgottenMove(channel)
		}
	}
	if errors.Is(err, attach.ErrNoAccess) {
		e := forgottenMove(channel)
		e.Hint = "add the bot to that channel, and " + e.Hint + "; if the move never began, delete the pinned list of backups in the old channel"
		return e
	}
	return err
}
