package tasks

import (
	"context"
	"slices"
	"strings"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/media/filetype"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// AddDetected stores what the bytes of a file say about it: its length if that is unknown, its
// type, and the summary of a film. The kind of the file changes only if neither the sender's app nor the extension of the file
// name says it.
func (ts Tasks) AddDetected(ctx context.Context, f teleplay.File, found teleplay.Detected) error {
	if _, changed := withDetected(f, found); !changed {
		return nil
	}
	return ts.DB.Write(ctx, "store type and length of a file", func(t *store.Tx) error {
		old, err := store.ScanFile(t.Row(store.SelectFileAsOwner+`WHERE f.id = $1`, f.ID)) // it may have been deleted or given away meanwhile
		if err != nil {
			return sqldb.MapNoRows(err, store.NoFile)
		}
		if old.Address.Attached && !slices.Equal(old.Posts(), f.Posts()) { // it was replaced meanwhile
			return nil
		}
		f, changed := withDetected(old, found)
		if !changed {
			return nil
		}
		readsAs, err := t.ReadName(f)
		if err != nil {
			return err
		}
		f, k := store.SanitizeFile(f), store.KeysReadAs(f.Name, readsAs, f.Kind)
		update := `UPDATE files SET ` + store.SetKeys + `, duration = $10, mime_type = $11, file_type = $12 WHERE id = $1`
		if _, err := t.Exec(update, k.Values(f.ID, f.Duration, f.MIME, f.Kind)...); err != nil {
			return err
		}
		if f.Summary != old.Summary {
			if _, err := t.Exec(`UPDATE files SET summary = $2 WHERE id = $1`, f.ID, sqldb.AsJSON(&f.Summary)); err != nil {
				return err
			}
		}
		if f.Kind != old.Kind {
			if err := t.AddTasks(f); err != nil {
				return err
			}
		}
		return t.Announce(f.User, "file", "changed", f.ID)
	})
}

// withDetected returns the file f with the details that AddDetected adds, and whether it has added
// any.
func withDetected(f teleplay.File, found teleplay.Detected) (_ teleplay.File, changed bool) {
	kind := kindOfType(found.MIME)
	if (kind != "" && kindOfType(f.MIME) == "" && filetype.LacksExtension(f.Name)) || (kind == f.Kind && found.MIME != f.MIME) {
		f.MIME, f.Kind, changed = found.MIME, kind, true
	}
	if f.Duration == 0 && found.Duration > 0 && (f.Kind == teleplay.Video || f.Kind == teleplay.Audio) {
		f.Duration, changed = found.Duration, true
	}
	if found.Summary != (teleplay.FilmSummary{}) && found.Summary != f.Summary {
		f.Summary, changed = found.Summary, true
	}
	return f, changed
}

// kindOfType returns Video, Audio or Image for a MIME type such as video/mp4, and "" for all others.
func kindOfType(mime string) teleplay.FileKind {
	top, _, _ := strings.Cut(strings.ToLower(mime), "/")
	switch kind := teleplay.FileKind(top); kind {
	case teleplay.Video, teleplay.Audio, teleplay.Image:
		return kind
	}
	return ""
}
