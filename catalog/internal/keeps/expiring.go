package keeps

import (
	"context"

	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/keep/athome"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// KeepExpiring gives the owners keeps for the files of posts that Telegram will delete, unless somebody keeps them already.
// An owner with many keeps gets one for the file's folder instead. Attached files are left to the owners of their channels.
func (k Keeps) KeepExpiring(ctx context.Context, posts []int32) error {
	k.DB.CatchUp(ctx)
	return k.DB.Write(ctx, "keep the files of expiring posts", atGate(func(g gate) error {
		files, err := g.judgePosts(posts)
		if err != nil {
			return err
		}
		keeps, err := everybodysKeeps(g.t)
		if err != nil {
			return err
		}
		covered := coveredBy(keeps)
		for _, f := range files {
			if covered.Has(f.File) || f.Address.Attached || !f.Deleted.IsZero() {
				continue
			}
			if err := keepForOwner(g.t, f.File, covered); err != nil {
				return err
			}
			g.t.ResetTimeout()
		}
		return nil
	}))
}

// keepForOwner stores a keep unless the owner has one or too many, and adds a kept folder to covered.
func keepForOwner(t *store.Tx, f teleplay.File, covered athome.Covered) error {
	var count, own int
	err := t.Row(`SELECT count(*), count(CASE WHEN file_id = $2 THEN 1 END) FROM keeps
		WHERE user_id = $1 AND season >= 0`, f.User, f.ID).Scan(&count, &own)
	if err != nil || own > 0 || count >= maxKeeps {
		return err
	}
	k := activeKeep{Keep: athome.Keep{User: teleplay.User{ID: f.User}, Kind: athome.File, Target: athome.Target{File: f.ID}}, ids: []int32{f.ID}}
	if count >= maxGivenKeeps && f.Folder != 0 {
		k.Kind, k.Target, covered.Folders[f.Folder] = athome.Folder, athome.Target{Folder: f.Folder}, true
	}
	return k.insert(t)
}
