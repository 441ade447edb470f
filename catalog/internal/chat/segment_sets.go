package chat

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/ingest/pieces"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// SegmentSets joins the pieces of a split file, such as "Film.mkv.001", into one file with segments, and separates
// them again. Both give the results new ids, so an id never stands for other bytes. Neither changes a post.
type SegmentSets struct{ DB *store.DB }

// Of returns the set to which a file of the user belongs: the pieces in its folder, from its sender or its attached
// channel. The set has no files if the name is not that of a piece.
func (s SegmentSets) Of(ctx context.Context, user, id int32) (pieces.Set, error) {
	return store.Read(ctx, s.DB, "find the pieces of a split file", func(t *store.Tx) (pieces.Set, error) {
		return setOf(t, user, id)
	})
}

// Join joins the set of a file because its owner or its sender (see setToJoin) asks for it, also if it is not certainly
// complete. It fails with ErrConflict if the set cannot be joined, or no longer has the number of pieces that the user has seen.
func (s SegmentSets) Join(ctx context.Context, user, id int32, seen int) (f teleplay.File, err error) {
	err = s.DB.Write(ctx, "join the pieces of a split file", func(t *store.Tx) error {
		set, err := setToJoin(t, user, id)
		if err != nil {
			return err
		}
		if !set.State.CanJoin() || len(set.Files) != seen {
			return teleplay.Fail(teleplay.ErrConflict, "", "The pieces of this file have changed. Open the file again.")
		}
		if f, err = joinSet(t, set); err != nil {
			return err
		}
		if err := t.Announce(f.User, "file", "added", f.ID); err != nil {
			return err
		}
		f, err = t.File(user, f.ID)
		return err
	})
	return f, err
}

// Separate replaces a joined file by its pieces, in its folder and with their former names. They are joined again
// only by Join. Separate fails with ErrConflict not_joined for any other file of the user.
func (s SegmentSets) Separate(ctx context.Context, user, id int32) (files []teleplay.File, err error) {
	err = s.DB.Write(ctx, "separate a joined file", func(t *store.Tx) error {
		f, err := t.OwnFile(user, id)
		if err != nil {
			return err
		}
		if !f.Joined {
			return teleplay.Fail(teleplay.ErrConflict, "not_joined", "This file was not joined from pieces, so it cannot be separated.")
		}
		files, err = SeparateFile(t, f)
		return err
	})
	return files, err
}

// metadataDelay is how long after its pieces a small file with the whole name counts as their metadata.
const metadataDelay = 24 * time.Hour

// IsMetadata reports whether a file that the user sends to the bot is the metadata of pieces that the user has just sent.
func (s SegmentSets) IsMetadata(ctx context.Context, user int32, name string, size int64) (is bool, err error) {
	if size > pieces.MaxMetadata {
		return false, nil
	}
	err = s.DB.Read(ctx, "look for the pieces of a split file", func(t *store.Tx) error {
		to, err := botTargetOf(t, user)
		if err != nil {
			return err
		}
		files, err := store.List(t, store.ScanFile, SelectSetFiles+`AND (f.user_id = $2 OR f.folder_id = $4) AND f.created_at > $3 AND NOT f.attached`,
			name, user, sqldb.Time(t.Now.Add(-metadataDelay)), to.folder)
		for _, f := range files {
			former, e := PiecesOf(t, f)
			hasMetadata := func(p teleplay.File) bool {
				n, _ := pieces.Parse(p.Name)
				return n.HasMetadata()
			}
			is, err = is || slices.ContainsFunc(former, hasMetadata), errors.Join(err, e)
		}
		return err
	})
	return is, err
}
