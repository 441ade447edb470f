package channels

import (
	"maps"
	"slices"

	"github.com/teleplay/teleplay/catalog/internal/chat"
	"github.com/teleplay/teleplay/catalog/internal/keeps"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/ingest/pieces"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// fits reports whether a file can take the place of the piece with the index at. It needs its name and its size. Only
// a short last piece may be replaced by another short one.
func fits(former []teleplay.File, at int, f teleplay.File) bool {
	old, full := former[at], former[0].Size
	isShort := func(size int64) bool { return size < full-1 }
	return f.Name == old.Name && (f.Size == old.Size || (at == len(former)-1 && isShort(old.Size) && isShort(f.Size)))
}

// missingPosts returns the numbers of a file's missing segments.
func missingPosts(t *store.Tx, f teleplay.File) ([]int32, error) {
	return store.List(t, store.ScanID, `SELECT channel_message_id FROM segments WHERE file_id = $1 AND missing`, f.ID)
}

// offerPiece treats a file that has got another name and document like a new one, which may complete a set.
func (w *writer) offerPiece(number int32) error {
	f, err := w.fileWith(number)
	if err != nil {
		return err
	}
	if _, err := w.t.Exec(`DELETE FROM segment_sets WHERE file_id = $1`, f.ID); err != nil || !f.Deleted.IsZero() {
		return err
	}
	joined, err := chat.AddPiece(w.t, f, teleplay.Upload{Chat: w.channel.Person})
	if joined.ID != f.ID {
		w.added = append(w.added, joined.ID)
	}
	return err
}

// fillGaps completes missing joined files with pieces that were posted again, before or after the old ones were lost.
func (w *writer) fillGaps() error {
	wholes := map[string]bool{}
	for _, row := range w.rows {
		if name, isPiece := pieces.Parse(row.name); isPiece {
			wholes[name.Whole] = true
		}
	}
	for _, whole := range slices.Sorted(maps.Keys(wholes)) {
		files, err := store.List(w.t, store.ScanFile, chat.SelectSetFiles+`AND f.attached ORDER BY f.created_at DESC, f.id`, whole)
		if err != nil {
			return err
		}
		var damaged, complete, waiting []teleplay.File
		for _, f := range files {
			switch {
			case f.Address.Channel != w.channel.TelegramID:
			case f.Joined && !f.Missing.IsZero():
				damaged = append(damaged, f)
			case f.Joined:
				complete = append(complete, f)
			case f.Missing.IsZero() && f.User == w.channel.owner:
				waiting = append(waiting, f)
			}
		}
		unmixed := false
		if len(waiting) > 0 && len(complete) > 0 {
			unmixed, err = w.unmix(complete[0], waiting)
		}
		if len(waiting) > 0 && len(damaged) > 0 && !unmixed && err == nil {
			err = w.fill(damaged[0], waiting)
		}
		if err != nil {
			return err
		}
		w.t.ResetTimeout()
	}
	return nil
}

// fill gives a joined file the waiting pieces that fit, if these are exactly its missing ones. A further one shows that
// another file with the same name is being posted.
func (w *writer) fill(f teleplay.File, waiting []teleplay.File) error {
	former, err := chat.PiecesOf(w.t, f)
	if err != nil {
		return err
	}
	missing, err := missingPosts(w.t, f)
	if err != nil {
		return err
	}
	var used []teleplay.File
	segments := slices.Clone(f.Segments)
	for at, s := range segments {
		i := slices.IndexFunc(waiting, func(piece teleplay.File) bool { return fits(former, at, piece) })
		if found := i >= 0; found != slices.Contains(missing, s.Message) {
			return nil
		} else if found {
			segments[at], used = waiting[i].Posts()[0], append(used, waiting[i])
		}
	}
	if last := len(segments) - 1; segments[last].Size != f.Segments[last].Size && 1 < len(used) && len(used) < len(segments) {
		return nil // these are pieces of a version with another length
	}
	if !sameDocuments(f, segments) {
		if may, err := w.mayReplace(f); err != nil || !may {
			return err
		}
	}
	for _, piece := range used {
		if err := w.remove(piece); err != nil {
			return err
		}
	}
	return w.setPosts(f, segments, teleplay.Upload{})
}

func (w *writer) unmix(f teleplay.File, waiting []teleplay.File) (done bool, _ error) {
	if mixed, err := chat.IsMixed(w.t, f, waiting); err != nil || !mixed {
		return false, err
	}
	if may, err := w.mayChange(f, keeps.KnownKept); err != nil || !may { // the pieces stay in the library
		return false, err
	}
	return true, chat.Unmix(w.t, f)
}
