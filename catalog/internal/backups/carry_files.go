package backups

import (
	"context"
	"database/sql"
	"fmt"
	"slices"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// OtherCatalog is the library that a restore replaces, or a newer backup. It must come from OpenCopy.
type OtherCatalog struct {
	DB   *store.DB
	Kept map[int32]bool // the ids of the files that people keep at home there
	// Back gets the first posts of the files that have come back from other posts. An older catalog may not know these.
	Back map[posts.Key]bool
}

// withOther runs f in a transaction of each catalog.
func (bs Backups) withOther(ctx context.Context, what string, other OtherCatalog, f func(from, to *store.Tx) error) error {
	return other.DB.Read(ctx, what, func(from *store.Tx) error {
		return bs.DB.Write(ctx, what, func(to *store.Tx) error { return f(from, to) })
	})
}

// fileSet has all files of a catalog, also those in the trash.
type fileSet struct {
	files   []teleplay.File
	byID    map[int32]teleplay.File
	byPost  map[int32]int32 // the ids of the files by the numbers of their posts
	storage posts.Storage
	library string
}

func readFileSet(t *store.Tx) (s fileSet, err error) {
	if s.storage, err = t.Storage(); err != nil {
		return s, err
	}
	if err := t.Row(`SELECT library FROM bound_to`).Scan(&s.library); err != nil {
		return s, err
	}
	s.files, err = store.List(t, store.ScanFile, store.SelectFileAsOwner+`ORDER BY f.id`)
	s.byID, s.byPost = map[int32]teleplay.File{}, map[int32]int32{}
	for _, f := range s.files {
		s.add(f)
	}
	return s, err
}

func (s fileSet) add(f teleplay.File) {
	s.byID[f.ID] = f
	for _, post := range f.Posts() {
		s.byPost[post.Message] = f.ID
	}
}

// hasPost reports whether a post belongs to a file that is not missing.
func (s fileSet) hasPost(number int32) bool {
	f := s.byID[s.byPost[number]]
	return f.ID != 0 && f.Missing.IsZero()
}

// carrier takes files from another catalog into a restored one.
type carrier struct {
	from, to        *store.Tx
	other, restored fileSet
	kept            map[int32]bool
	back            map[posts.Key]bool
	made            time.Time
	// recovered has the files that only the restored library has, by their sizes. Most have come from their posts.
	recovered map[int64][]teleplay.File
	added     int
}

// CarryFiles is for a restored library that has been compared with its channels. It adds the other catalog's files that no
// post has brought back. They keep the keys of their posts, so the nodes find their chunks. made is the time of the backup.
func (bs Backups) CarryFiles(ctx context.Context, other OtherCatalog, made time.Time) (added int, err error) {
	err = bs.withOther(ctx, "keep the files that are newer than the backup", other, func(from, to *store.Tx) (err error) {
		c := &carrier{from: from, to: to, kept: other.Kept, back: other.Back, made: made, recovered: map[int64][]teleplay.File{}}
		if c.other, err = readFileSet(from); err != nil {
			return err
		}
		if c.restored, err = readFileSet(to); err != nil || c.restored.storage.First != c.other.storage.First {
			return err
		}
		for _, f := range c.restored.files {
			if c.other.byID[f.ID].ID == 0 && f.Missing.IsZero() && !f.Updated.Before(made) {
				c.recovered[f.Size] = append(c.recovered[f.Size], f)
			}
		}
		for _, f := range c.other.files {
			from.ResetTimeout()
			to.ResetTimeout()
			if err := c.carry(f); err != nil {
				return fmt.Errorf("the file %d: %w", f.ID, err)
			}
		}
		if err := c.hideUnapproved(); err != nil {
			return err
		}
		added = c.added
		return keepRestoredTrash(to)
	})
	return added, err
}

func (c *carrier) carry(f teleplay.File) error {
	if f.Deleted.Equal(store.PurgeAtOnce) {
		return nil
	}
	lacking := slices.DeleteFunc(slices.Clone(f.Posts()), func(s teleplay.Segment) bool { return c.restored.byPost[s.Message] != 0 })
	if own := c.restored.byID[f.ID]; own.ID != 0 && own.Size == f.Size && !own.Address.Attached && !f.Address.Attached {
		return c.updatePosts(own, f, lacking)
	}
	if len(lacking) == 0 {
		return nil
	}
	if needed, err := c.mayBeLastCopy(f); err != nil || !needed {
		return err
	}
	if len(lacking) == len(f.Posts()) {
		return c.insert(f, f)
	}
	return c.carryJoined(f, lacking)
}

// carryJoined is for a file of which the restored library has some posts: in an earlier state of that file, or as loose pieces.
func (c *carrier) carryJoined(f teleplay.File, lacking []teleplay.Segment) error {
	var loose []teleplay.File
	for _, s := range f.Segments {
		switch holder := c.restored.byID[c.restored.byPost[s.Message]]; {
		case holder.ID == 0, holder.ID == f.ID:
		case holder.Segments != nil:
			return c.insertPieces(f, lacking)
		default:
			loose = append(loose, holder)
		}
	}
	if ok, err := c.addAddresses(lacking); err != nil || !ok {
		return err
	}
	for _, piece := range loose {
		if err := c.to.DeleteFileRows(piece.User, []int32{piece.ID}); err != nil {
			return err
		}
	}
	own := c.restored.byID[f.ID]
	if own.ID == 0 {
		return c.insert(f, f)
	}
	if err := c.to.SetPosts(own.User, f.ID, f.Segments); err != nil {
		return err
	}
	if store.ContentID(own.Posts()) != store.ContentID(f.Segments) { // the edit has ended them
		if _, err := c.to.Exec(`DELETE FROM links WHERE user_id = $1 AND file_id = $2`, own.User, f.ID); err != nil {
			return err
		}
	}
	c.restored.add(f)
	return c.markLost(f, f)
}

// insertPieces adds segments as files of their own, because the other pieces of their file are joined in another way.
func (c *carrier) insertPieces(f teleplay.File, segments []teleplay.Segment) error {
	for _, s := range segments {
		piece := teleplay.File{Name: fmt.Sprintf("%s.%03d", f.Name, slices.Index(f.Segments, s)+1), Kind: teleplay.Document}
		piece.Date, piece.Created, piece.Updated = f.Date, f.Created, f.Updated
		if err := c.insert(f, store.SanitizeFile(piece).WithSegments([]teleplay.Segment{s})); err != nil {
			return err
		}
	}
	return nil
}

// mayBeLastCopy is for a file whose posts the restored library lacks.
func (c *carrier) mayBeLastCopy(f teleplay.File) (bool, error) {
	key := f.Posts()[0].Key()
	if id, err := c.recoveredAs(f); err != nil || id != 0 || c.back[key] {
		c.back[key] = true
		return false, err
	}
	switch storage := c.restored.storage; {
	case c.kept[f.ID] || !f.Missing.IsZero():
		return true, nil
	case f.Updated.Before(c.made) && c.other.library == c.restored.library: // it was deleted before the backup
		return false, nil
	case !f.Address.Attached || (storage.Has(f.Address.Channel) && f.Address.Channel != storage.Current()):
		return true, nil
	}
	return c.from.Exists(`SELECT 1 FROM attached_channels WHERE channel = $1 AND refusal <> '' AND NOT detached`, f.Address.Channel)
}

// recoveredAs returns the id with which a file has come back to its owner from a post with the same content; 0 = it has not.
func (c *carrier) recoveredAs(f teleplay.File) (int32, error) {
	const fromFile = ` FROM files f JOIN users u ON u.id = f.user_id WHERE f.id = $1`
	var hash sql.NullString
	var document, owner sql.NullInt64
	if err := c.from.Row(`SELECT content_hash, document_id, telegram_id`+fromFile, f.ID).Scan(&hash, &document, &owner); err != nil {
		return 0, err
	}
	for _, r := range c.recovered[f.Size] {
		const same = `SELECT 1` + fromFile + ` AND (content_hash = $2 OR document_id = $3) AND telegram_id = $4`
		if found, err := c.to.Exists(same, r.ID, hash, document, owner); err != nil || found {
			return r.ID, err
		}
	}
	return 0, nil
}

// hideUnapproved hides from children the files that have come back from their posts, if the other catalog does. No caption says that.
func (c *carrier) hideUnapproved() error {
	hidden, err := store.List(c.from, store.ScanID, `SELECT id FROM files WHERE unapproved`)
	for i := 0; i < len(hidden) && err == nil; i++ {
		var id int32
		f := c.other.byID[hidden[i]]
		if id, err = c.recoveredAs(f); err == nil {
			_, err = c.to.Exec(`UPDATE files SET unapproved = true WHERE id IN ($1, $2)`, id, c.restored.byPost[f.Message])
		}
	}
	return err
}

// updatePosts is for a file that both catalogs have. If it was sent again after the backup, it gets these posts.
func (c *carrier) updatePosts(own, f teleplay.File, lacking []teleplay.Segment) error {
	if own.Missing.IsZero() || slices.EqualFunc(own.Posts(), f.Posts(), sameKey) || f.Updated.Before(own.Updated) { // KeepOutOfSight may have made them equal
		return nil
	}
	// Without a hash, or with another owner, the new posts have become a second file.
	if second := c.holderOf(f); second.ID != 0 {
		if err := c.to.DeleteFileRows(second.User, []int32{second.ID}); err != nil {
			return err
		}
		f, lacking = f.WithSegments(second.Posts()), nil
		if !second.Missing.IsZero() {
			lacking = f.Posts()
		}
	}
	if used, err := c.to.PostsUsedByOther(f.ID, f.Posts()); err != nil || used {
		return err
	}
	if ok, err := c.addAddresses(lacking); err != nil || !ok {
		return err
	}
	if err := c.to.SetPosts(own.User, f.ID, f.Posts()); err != nil {
		return err
	}
	c.restored.add(f)
	return markMissing(c.to, teleplay.PostNumbers(lacking))
}

func sameKey(a, b teleplay.Segment) bool { return a.Key() == b.Key() }

// holderOf returns the restored file that has exactly the posts of f, or none. A post that has moved comes back with another key.
func (c *carrier) holderOf(f teleplay.File) teleplay.File {
	if holder := c.restored.byID[c.restored.byPost[f.Message]]; holder.ID != 0 && slices.EqualFunc(holder.Posts(), f.Posts(), sameKey) {
		return holder
	}
	samePlace := func(a, b teleplay.Segment) bool {
		here, there := c.restored.storage.Locate(a.Message, a.Address), c.other.storage.Locate(b.Message, b.Address)
		return here.Channel == there.Channel && here.Message == there.Message
	}
	holder, _ := slicesx.Find(c.recovered[f.Size], func(r teleplay.File) bool { return slices.EqualFunc(r.Posts(), f.Posts(), samePlace) })
	return holder
}
