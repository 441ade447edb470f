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

// A database from before a move would take the library back to its old channel, without the files of the new one. The
// data directory tells of the move at once, and the old channel as soon as Telegram answers. The leader then stops.

func forgottenMove(channel int64) *teleplay.Error {
	e := teleplay.Fail(teleplay.ErrConflict, "library_moved",
		fmt.Sprintf("the library has moved to the storage channel %d, but this database is from before that move", channel))
	e.Hint = "run teleplay restore for the newest backup, or teleplay rebuild to keep this database and add the newer files"
	return e
}

// ForgottenMoves returns the channels to which a library has moved after the current one of its catalog.
func ForgottenMoves(saved, inCatalog posts.Storage) []int64 {
	if saved.First != inCatalog.First || !saved.Has(inCatalog.Current()) {
		return nil
	}
	return saved.Later[slices.Index(saved.Later, inCatalog.Current())+1:]
}

// CheckKnowsMoves fails if the data directory knows of a move that the catalog lacks.
func CheckKnowsMoves(ctx context.Context, s *config.Settings, db *catalog.DB) error {
	storage, err := db.Storage(ctx)
	if saved := s.Storage(); err == nil && len(ForgottenMoves(saved, storage)) > 0 {
		return forgottenMove(saved.Current())
	}
	return err
}

// backupChannel is the storage channel as the backups use it.
type backupChannel struct{ *telegram.MainBot }

// postsPerRequest is how many posts Telegram returns at once.
const postsPerRequest = 200

// CheckUnmoved fails unless a channel provably has no post of TelePlay.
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
