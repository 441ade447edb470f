package keeps

import (
	"context"
	"slices"

	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/keep/whereabouts"
	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// Irreplaceable returns the whole files at home that no download would bring back: those that Telegram is known not to
// give, and those with one of the held posts. Files that the user may not see have no name.
func (k Keeps) Irreplaceable(ctx context.Context, user int32, held []posts.Key) (files []teleplay.File, err error) {
	err = k.readAtGate(ctx, "list the files that only the disks have", func(g gate) error {
		judged, err := g.candidates()
		if err != nil {
			return err
		}
		judged = slices.DeleteFunc(judged, func(f judgedFile) bool { return f.where.Reach == whereabouts.InTelegram })
		for batch := range slices.Chunk(numbersOf(held), store.FilesPerQuery) {
			more, err := g.judgePosts(batch)
			if err != nil {
				return err
			}
			judged = append(judged, more...)
			g.t.ResetTimeout()
		}
		v, err := g.t.PersonView(user)
		if err != nil {
			return err
		}
		files = nil
		seen := map[int32]bool{}
		for _, f := range judged {
			if seen[f.ID] || (f.released && !f.waiting) || g.t.DB.Disks.CopyOf(f.File) == whereabouts.Incomplete {
				continue
			}
			if !v.Sees(f.File) {
				f.Name = ""
			}
			files, seen[f.ID] = append(files, f.File), true
		}
		return nil
	})
	return files, err
}
