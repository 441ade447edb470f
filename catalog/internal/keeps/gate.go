package keeps

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/keep/whereabouts"
	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// This file is the one gate through which kept bytes leave the disks. The package comment lists what it demands.

// unknownPostLife is how long kept chunks stay if the catalog has never known their post. The library was then put back to
// an earlier state, and a newer backup may still say which file they are. Only Telegram's clock counts.
const unknownPostLife = 30 * 24 * time.Hour

// gate has what one transaction needs to judge files.
type gate struct {
	t *store.Tx
	whereabouts.Map
}

func openGate(t *store.Tx) (gate, error) {
	m, err := t.LastingWhereabouts()
	return gate{t, m}, err
}

// judgedFile is a file with all that decides about its kept bytes.
type judgedFile struct {
	teleplay.File
	where    whereabouts.Answer
	released bool // by a person
	told     bool // see the table last_copies
	rescued  bool // from the cache
	waiting  bool // to be sent from home
}

// judge returns the files f that meet a condition, also those in the trash.
func (g gate) judge(condition string, args ...any) ([]judgedFile, error) {
	bare, err := store.List(g.t, store.ScanBareFile, store.SelectBareFile+`WHERE `+condition, args...)
	if err != nil || len(bare) == 0 {
		return nil, err
	}
	byID := make(map[int32]teleplay.File, len(bare))
	for _, f := range bare {
		byID[f.ID] = f.File
	}
	return store.List(g.t, func(s store.Scanner) (f judgedFile, err error) {
		var deleted, releasedLoss time.Time
		err = s.Scan(&f.ID, (*sqldb.Time)(&deleted), (*sqldb.Time)(&releasedLoss), &f.told, &f.rescued, &f.waiting)
		f.File = byID[f.ID]
		f.Deleted, f.where = deleted, g.Of(f.File)
		f.released = deleted.Equal(store.PurgeAtOnce) || (f.where.Reach == whereabouts.Gone && releasedLoss.UnixMilli() == f.where.GoneAt.UnixMilli())
		return f, err
	}, `SELECT f.id, f.deleted_at, f.released_missing_at, coalesce(c.told, false), coalesce(NOT c.told, false), coalesce(NOT q.lost, false)
		FROM files f LEFT JOIN last_copies c ON c.file_id = f.id LEFT JOIN moving_files q ON q.file_id = f.id
		WHERE `+condition+` ORDER BY f.missing_at, f.id`, args...)
}

// judgePosts returns the files that have one of these posts.
func (g gate) judgePosts(numbers []int32) ([]judgedFile, error) {
	listed := store.PostsWhere(g.t.DB.Dialect.InList("channel_message_id", "$1"))
	return g.judge(`f.id IN (SELECT file_id FROM (`+listed+`) posts)`, sqldb.JSONList(numbers...))
}

// Releasable returns those of about a hundred posts whose kept chunks the nodes may release. It fails if it cannot ask Telegram.
func (k Keeps) Releasable(ctx context.Context, keys []posts.Key) ([]posts.Key, error) {
	v, err := k.verdictOn(ctx, keys)
	if err == nil && len(v.unknown) > 0 {
		err = k.holdUnknown(ctx, v.unknown)
	}
	if err != nil || len(v.ifConfirmed) == 0 {
		return v.free, err
	}
	var confirmed []posts.Key
	for _, inChannel := range v.ifConfirmed {
		switch err := k.DB.Telegram.Confirm(ctx, numbersOf(inChannel)); {
		case err == nil:
			confirmed = append(confirmed, inChannel...)
		case !errors.Is(err, attach.ErrNoAccess) && !errors.Is(err, teleplay.ErrDenied): // a refusal must not hold up other channels
			return nil, err
		}
	}
	after, err := k.verdictOn(ctx, confirmed) // a file may have been marked meanwhile
	for _, inChannel := range after.ifConfirmed {
		v.free = append(v.free, inChannel...)
	}
	return append(v.free, after.free...), err
}

// verdict sorts posts. The chunks of those that it does not name must stay.
type verdict struct {
	free        []posts.Key
	ifConfirmed map[int64][]posts.Key // by their channels
	unknown     []posts.Key           // the catalog hears of them for the first time
}

func (k Keeps) verdictOn(ctx context.Context, keys []posts.Key) (v verdict, err error) {
	err = k.DB.Read(ctx, "decide which kept chunks may be released", func(t *store.Tx) error {
		v = verdict{ifConfirmed: map[int64][]posts.Key{}}
		g, err := openGate(t)
		if err != nil {
			return err
		}
		files, err := g.judgePosts(numbersOf(keys))
		if err != nil {
			return err
		}
		unused := slices.Clone(keys)
		for _, f := range files {
			for _, post := range f.Posts() {
				if i := slices.Index(unused, post.Key()); i >= 0 {
					unused = slices.Delete(unused, i, i+1)
					g.addPost(&v, f, post)
				}
			}
		}
		for _, key := range unused {
			if err := g.addUnused(&v, key); err != nil {
				return err
			}
		}
		return nil
	})
	return v, err
}

func (g gate) addPost(v *verdict, f judgedFile, post teleplay.Segment) {
	switch channel := g.Storage.Locate(post.Message, post.Address).Channel; {
	case f.released && !f.waiting:
		v.free = append(v.free, post.Key())
	case g.Storage.Has(channel) && channel != g.Storage.Current(): // it has not moved yet, and its channel may end at any time
	case f.where.Reach == whereabouts.InTelegram:
		v.ifConfirmed[channel] = append(v.ifConfirmed[channel], post.Key())
	}
}

func (g gate) addUnused(v *verdict, key posts.Key) error {
	var givenUp bool
	var heldUntil time.Time
	err := g.t.Row(`SELECT EXISTS (SELECT 1 FROM post_addresses WHERE number = $1 AND tag = $2 AND NOT attached)
		OR EXISTS (SELECT 1 FROM unused_posts WHERE number = $1 AND held_until IS NULL),
		(SELECT held_until FROM unused_posts WHERE number = $1)`, key.Number, int32(key.Tag)).Scan(&givenUp, (*sqldb.Time)(&heldUntil))
	switch {
	case !givenUp && heldUntil.IsZero():
		v.unknown = append(v.unknown, key)
	case givenUp, g.t.DB.TrustedNow().After(heldUntil) && len(g.Stored) == 0:
		v.free = append(v.free, key)
	}
	return err
}

func (k Keeps) holdUnknown(ctx context.Context, keys []posts.Key) error {
	now := k.DB.TrustedNow()
	if now.IsZero() { // the planner asks again
		return nil
	}
	return k.DB.Write(ctx, "note kept chunks that belong to no file", func(t *store.Tx) error {
		rows := slicesx.Map(keys, func(key posts.Key) []any { return []any{key.Number, sqldb.Time(now.Add(unknownPostLife))} })
		return t.InsertRows(`INSERT INTO unused_posts (number, held_until) VALUES `, rows, ` ON CONFLICT DO NOTHING`)
	})
}

// ForgetGivenUpPosts must be called when a node begins to lead. Its database may be an earlier one, and an attached post
// that a file had given up then may have got a kept file again since.
func (k Keeps) ForgetGivenUpPosts(ctx context.Context) error {
	return k.DB.Write(ctx, "forget which attached posts files have given up", func(t *store.Tx) error {
		if err := t.RaiseTimeout(); err != nil {
			return err
		}
		_, err := t.Exec(`DELETE FROM unused_posts WHERE number < 0 AND held_until IS NULL`)
		return err
	})
}

func numbersOf(keys []posts.Key) []int32 {
	return slicesx.Map(keys, func(key posts.Key) int32 { return key.Number })
}

// Kept returns those of the files that the nodes keep whole, or may do so. Only a person may take their posts from them,
// unless Telegram confirms these.
func Kept(t *store.Tx, ids []int32) (map[int32]bool, error) {
	return keptOr(t, ids, true, gate.needsRescue)
}

// KnownKept is Kept for code that leaves each post with a file, and so releases nothing. A machine that has not reported
// counts only for the files that somebody keeps.
func KnownKept(t *store.Tx, ids []int32) (map[int32]bool, error) {
	return keptOr(t, ids, false, gate.needsRescue)
}

// KeptOrLast is Kept for code that removes files. It adds the last copies that are only cached.
func KeptOrLast(t *store.Tx, ids []int32) (map[int32]bool, error) {
	return keptOr(t, ids, true, func(_ gate, f judgedFile) bool { return f.where.IsLastCopy() })
}

func keptOr(t *store.Tx, ids []int32, unknownCounts bool, counts func(gate, judgedFile) bool) (map[int32]bool, error) {
	g, err := openGate(t)
	if err != nil {
		return nil, err
	}
	files, err := g.judge(t.DB.Dialect.InList("f.id", "$1"), sqldb.JSONList(ids...))
	if err != nil || len(files) == 0 {
		return nil, err
	}
	unreported, err := t.Exists(`SELECT 1 FROM noted_machines WHERE NOT reported`) // such a machine may keep any file
	if err != nil {
		return nil, err
	}
	files = slices.DeleteFunc(files, func(f judgedFile) bool {
		return f.released || (!unreported && t.DB.Disks.CopyOf(f.File) == whereabouts.Incomplete)
	})
	if len(files) == 0 {
		return nil, nil
	}
	keeps, err := everybodysKeeps(t)
	covered, kept := coveredBy(keeps), map[int32]bool{}
	for _, f := range files {
		isWanted := covered.Has(f.File) || f.told || f.waiting
		if (unreported && unknownCounts) || isWanted || counts(g, f) || t.DB.Disks.CopyOf(f.File) == whereabouts.Kept {
			kept[f.ID] = true
		}
	}
	return kept, err
}

// needsRescue reports whether a file must stay on the disks even if nobody has kept it, because its attached channel is lost.
// For a lost storage channel, the nodes stop all eviction instead.
func (g gate) needsRescue(f judgedFile) bool {
	return f.where.IsLastCopy() && !f.where.Channel.LostAt.IsZero() && g.IsOutsideStorage(f.File)
}
