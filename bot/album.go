package bot

import (
	"context"
	"maps"
	"slices"
	"time"

	"github.com/teleplay/teleplay/internal/ingest"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// If no further file of an album arrives within albumGap, the bot treats the album as complete.
const albumGap = time.Second

// albumReplyDelay is how long the bot waits for another file of an album before it reports the
// album's files in one reply. If the bot knows that all files have arrived, it does not wait.
const albumReplyDelay = 3 * time.Second

// forwardAlbum waits for the other files of the album to which u belongs, and then forwards them
// together with u to the storage channel in one call. It puts the copies into the map b.stored.
// Later handleUpload forwards each file that is missing in this map. forwardAlbum adds the updates
// that arrive meanwhile to waiting, and returns it.
func (b *Bot) forwardAlbum(ctx context.Context, u teleplay.Update, waiting []teleplay.Update) []teleplay.Update {
	// A file that does not belong to the album ends the wait for further files. The call of
	// StoreAlbum contains only the files before it, because the storage channel must have the
	// copies in the order in which the library gets the files: only then can StoreFile find a
	// copy if Telegram's response was lost.
	outside := func(o teleplay.Update) bool { return b.addsFile(o) && o.Album != u.Album }
	pause := time.NewTimer(albumGap)
	defer pause.Stop()
	for over := slices.ContainsFunc(waiting, outside); !over && len(waiting) < maxWaitingUpdates; {
		select {
		case next := <-b.o.Feed.Updates():
			waiting = append(waiting, next)
			over = outside(next)
			if next.Album == u.Album {
				pause.Reset(albumGap)
			}
		case <-pause.C:
			over = true
		case <-ctx.Done():
			over = true
		}
	}
	files, rest := append([]teleplay.Update{u}, waiting...), []teleplay.Update(nil)
	if i := slices.IndexFunc(files, outside); i >= 0 {
		files, rest = files[:i], files[i:]
	}
	if !ingest.HaveOwnCaptions(append([]teleplay.Update{u}, waiting...), u.Album) {
		for i := range files {
			files[i].Text = "" // the posts must have the names that the files get in handleUpdates
		}
	}
	forwards, err := b.albumForwards(ctx, files)
	size := len(forwards)
	if slices.ContainsFunc(rest, func(o teleplay.Update) bool { return o.Album == u.Album }) {
		size = 0
	}
	b.groups.setAlbumSize(u, size)
	if err == nil && len(forwards) > 1 {
		waiting, err = b.storeAlbum(ctx, u.From.ID, forwards, waiting)
	}
	if err != nil {
		b.o.Log.Info("forwarding an album in one call failed, forwarding each file separately", "user", u.From.ID, "err", err)
	}
	return waiting
}

// storeAlbum forwards the files of an album to the storage channel in one call. After a temporary
// error it waits and tries again, as long as the waits add up to at most maxFloodWait. It adds the
// updates that arrive meanwhile to waiting, and returns it.
func (b *Bot) storeAlbum(ctx context.Context, chat int64, forwards []teleplay.Forward, waiting []teleplay.Update) ([]teleplay.Update, error) {
	var wait backoff
	for left := maxFloodWait; ; {
		copies, err := b.o.Storage.StoreAlbum(ctx, chat, forwards)
		maps.Copy(b.stored, copies)
		if err == nil || !isTemporary(err) || isFileError(err) {
			return waiting, err
		}
		pause := wait.next(err)
		if left -= pause; left < 0 {
			return waiting, err
		}
		b.answerAllEarly(ctx, waiting)
		waiting = b.collectUpdates(ctx, pause, waiting, nil)
	}
}

// addsFile reports whether u is a new message with a file, from a person who may use the bot.
func (b *Bot) addsFile(u teleplay.Update) bool {
	return u.Media != nil && !u.Edited && b.isAllowed(u.From)
}

// albumForwards returns the files of an album that need a copy in the storage channel. It returns a
// file that occurs twice in the album only once.
func (b *Bot) albumForwards(ctx context.Context, album []teleplay.Update) (list []teleplay.Forward, err error) {
	documents := map[int64]bool{}
	for _, u := range album {
		if !b.addsFile(u) || documents[u.Media.Document] || uploadProblem(nil, u) != "" {
			continue
		}
		seen, err := b.o.Catalog.Received(ctx, u.From.ID, u.Message)
		if err != nil {
			return nil, err
		}
		user, err := b.saveViewer(ctx, u.From)
		if err != nil {
			return nil, err
		}
		_, stored, err := b.findDuplicate(ctx, user.ID, u.Media.Document)
		if err != nil {
			return nil, err
		}
		metadata, err := b.isMetadata(ctx, user, u, list)
		if err != nil {
			return nil, err
		}
		if seen || stored || metadata {
			continue
		}
		documents[u.Media.Document] = true
		list = append(list, b.forwardOf(u))
	}
	return list, nil
}
