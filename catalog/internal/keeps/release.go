package keeps

import (
	"slices"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/keep/athome"
	"github.com/teleplay/teleplay/internal/keep/whereabouts"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// releaseOwn is for a keep that a person stops. It releases the files that this person owns. CareForLastCopies gives
// the owners of the others a keep.
func releaseOwn(t *store.Tx, k *activeKeep, person int32) error {
	whole, err := withFiles(t, k)
	if err != nil {
		return err
	}
	return release(t, slices.DeleteFunc(slices.Concat(whole.Files, whole.Gone), func(f teleplay.File) bool { return f.User != person }), k.ID)
}

// release releases those of the files that gate.mayRelease allows, when the keep with this id has ended.
func release(t *store.Tx, files []teleplay.File, ended int32) error {
	g, err := openGate(t)
	if err != nil {
		return err
	}
	mayRelease, err := g.mayRelease(ended)
	if err != nil {
		return err
	}
	byLoss := map[time.Time][]int32{}
	for _, f := range files {
		if a := g.Of(f); mayRelease(f, a) {
			byLoss[a.GoneAt] = append(byLoss[a.GoneAt], f.ID)
		}
	}
	for loss, ids := range byLoss {
		if err := setReleased(t, ids, loss); err != nil {
			return err
		}
	}
	return nil
}

// mayRelease returns a test for the files that are gone, and that no keep covers but the ended one. Nobody can decide
// about a copy of which nobody knows. So a file must be known to be at home, or known to be there only in part.
func (g gate) mayRelease(ended int32) (func(teleplay.File, whereabouts.Answer) bool, error) {
	keeps, err := everybodysKeeps(g.t)
	covered := coveredBy(slices.DeleteFunc(keeps, func(k *activeKeep) bool { return k.ID == ended }))
	onDisks := g.Home.PostsAnywhere()
	isOnDisks := func(post teleplay.Segment) bool { return has(onDisks, post.Message) }
	return func(f teleplay.File, a whereabouts.Answer) bool {
		return a.Reach == whereabouts.Gone && !covered.Has(f) && (a.AtHome || (!a.Unsure && slices.ContainsFunc(f.Posts(), isOnDisks)))
	}, err
}

// setReleased releases files for the loss with this time, so a file that is lost again starts afresh; zero = for none.
func setReleased(t *store.Tx, ids []int32, loss time.Time) error {
	update := `UPDATE files SET released_missing_at = $2 WHERE ` + t.DB.Dialect.InList("id", "$1")
	if loss.IsZero() {
		update += ` AND released_missing_at IS NOT NULL`
	}
	for batch := range slices.Chunk(ids, store.FilesPerQuery) {
		if _, err := t.Exec(update, sqldb.JSONList(batch...), sqldb.Time(loss)); err != nil {
			return err
		}
		t.ResetTimeout()
	}
	return nil
}

// leftBehind returns for each removed person who owns last copies a keep of these, which an administrator can stop.
// It is not stored, and has the person's id.
func leftBehind(t *store.Tx) (keeps []athome.Keep, err error) {
	allowed, err := t.AllowedUsers(`telegram_id > 0`)
	if err != nil {
		return nil, err
	}
	removed, err := store.List(t, store.ScanUser, store.SelectUser+`WHERE telegram_id > 0 ORDER BY id`)
	if removed = slices.DeleteFunc(removed, func(u teleplay.User) bool { return slices.Contains(allowed, u.ID) }); len(removed) == 0 {
		return nil, err
	}
	err = atGate(func(g gate) error {
		files, err := g.candidates()
		if err != nil || len(files) == 0 {
			return err
		}
		mayRelease, err := g.mayRelease(0)
		for _, u := range removed {
			k := athome.Keep{ID: u.ID, User: u, Kind: athome.Folder}
			for _, f := range files {
				if f.User == u.ID && !f.released && mayRelease(f.File, f.where) {
					k.Gone, k.Missing = append(k.Gone, f.File), k.Missing+1
				}
			}
			if k.Missing > 0 {
				keeps = append(keeps, k)
			}
		}
		return err
	})(t)
	return keeps, err
}

// releaseLeftBehind stops a keep of leftBehind.
func releaseLeftBehind(t *store.Tx, id int32) error {
	keeps, err := leftBehind(t)
	if err != nil {
		return err
	}
	if i := slices.IndexFunc(keeps, func(k athome.Keep) bool { return k.ID == id }); i >= 0 {
		return release(t, keeps[i].Gone, 0)
	}
	return errNoKeep
}
