package chat

import (
	"slices"

	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/ingest/pieces"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// A first piece that is posted after the others looks like a repair. If further pieces follow it, it was the beginning of
// another file with the same name.

// IsMixed reports whether the waiting pieces show that an attached file was joined from those of two files.
func IsMixed(t *store.Tx, f teleplay.File, waiting []teleplay.File) (bool, error) {
	former, err := PiecesOf(t, f)
	if err != nil {
		return false, err
	}
	begins := func(piece teleplay.File) bool { return piece.Name == former[0].Name }
	continues := func(piece teleplay.File) bool {
		return piece.Address.Message > f.Address.Message && slices.ContainsFunc(former, func(old teleplay.File) bool {
			return old.Address.Message < f.Address.Message && old.Name == piece.Name && old.Document != piece.Document
		})
	}
	return !slices.ContainsFunc(waiting, begins) && slices.ContainsFunc(waiting, continues), nil
}

// Unmix separates a file that IsMixed, and lets only its newer pieces join again. It announces the changes.
func Unmix(t *store.Tx, f teleplay.File) error {
	separated, err := SeparateFile(t, f)
	if err != nil {
		return err
	}
	for _, piece := range separated {
		if piece.Address.Message < f.Address.Message {
			continue
		}
		if joined, err := AddPiece(t, piece, teleplay.Upload{}); err != nil {
			return err
		} else if joined.ID != piece.ID {
			return t.Announce(joined.User, "file", "added", joined.ID)
		}
	}
	return nil
}

// UnmixBeside is for a piece that a restore has found. It calls Unmix if the file with its name in its folder needs that.
func UnmixBeside(t *store.Tx, piece teleplay.File) error {
	name, isPiece := pieces.Parse(piece.Name)
	if !isPiece {
		return nil
	}
	files, err := store.List(t, store.ScanFile, SelectSetFiles+`AND f.folder_id = $2 AND f.missing_at IS NULL`, name.Whole, piece.Folder)
	files = joinableWith(piece, files)
	i := slices.IndexFunc(files, func(f teleplay.File) bool { return f.Joined })
	if err != nil || i < 0 {
		return err
	}
	if mixed, err := IsMixed(t, files[i], files); err != nil || !mixed {
		return err
	}
	return Unmix(t, files[i])
}
