package keeps

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/keep/athome"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/texts"
	"github.com/teleplay/teleplay/internal/texts/wording"
)

// maxKeeps is how many keeps one user can have. Those that wait for a deleted film do not count, because nobody can stop them.
const maxKeeps = 1000

var errNoKeep = teleplay.Fail(teleplay.ErrNotFound, "", "This is not kept at home.")

var noSuchTarget = map[athome.Kind]texts.Message{
	athome.File:   texts.New("There is no such file."),
	athome.Folder: texts.New("There is no such folder."),
	athome.List:   texts.New("There is no such list."),
	athome.Season: texts.New("There is no such season."),
	athome.Series: texts.New("There is no such series."),
}

// Keeps is the part of the catalog that knows what people keep at home.
//
// A keep is active while its user is allowed and sees its target. The row of an inactive keep stays, so
// the keep returns with a restore from the trash, with a new share, or with a new episode.
type Keeps struct{ DB *store.DB }

// Files returns the files of all active keeps, each file once, those of the oldest keep first. Gone returns the missing ones.
func (k Keeps) Files(ctx context.Context) ([]teleplay.File, error) {
	files, _, err := k.FilesAndSites(ctx)
	return files, err
}

// FilesAndSites is Files. For each file that is not kept for all sites, also a missing one, it adds the sites that keep it.
func (k Keeps) FilesAndSites(ctx context.Context) (files []teleplay.File, sites map[int32][]string, err error) {
	k.DB.CatchUp(ctx)
	err = k.DB.Read(ctx, "list kept files", func(t *store.Tx) error {
		keeps, err := everybodysKeeps(t)
		if err != nil {
			return err
		}
		files, sites = nil, map[int32][]string{}
		seen := map[int32]bool{}
		for _, keep := range keeps {
			whole, err := withFiles(t, keep)
			if err != nil {
				return err
			}
			for _, f := range whole.Files {
				if !seen[f.ID] {
					files = append(files, f)
				}
			}
			for _, id := range append(teleplay.FileIDs(whole.Files), teleplay.FileIDs(whole.Gone)...) {
				if site := keep.Target.Site; site == "" {
					delete(sites, id)
				} else if !seen[id] || (sites[id] != nil && !slices.Contains(sites[id], site)) {
					sites[id] = append(sites[id], site)
				}
				seen[id] = true
			}
		}
		return nil
	})
	return files, sites, err
}

// List returns the active keeps of a user or of everybody, the oldest first. A keep whose target the
// user does not see has no target and no name. Everybody's keeps end with those of leftBehind.
func (k Keeps) List(ctx context.Context, user int32, everybody bool) (all []athome.Keep, err error) {
	k.DB.CatchUp(ctx)
	err = k.DB.Read(ctx, "list keeps", func(t *store.Tx) error {
		keeps, err := activeKeeps(t, user, everybody)
		if err != nil {
			return err
		}
		v, err := t.View(user)
		if err != nil {
			return err
		}
		all = nil
		for _, keep := range keeps {
			whole, err := withFiles(t, keep)
			if err != nil {
				return err
			}
			if !slices.ContainsFunc(keep.places, func(f teleplay.File) bool { return v.Sees(f) }) {
				whole.Target, whole.Name = athome.Target{Site: whole.Target.Site}, ""
			}
			all = append(all, whole)
		}
		if !everybody {
			return nil
		}
		left, err := leftBehind(t)
		all = append(all, left...)
		return err
	})
	return all, err
}

// Find returns the user's keep of a target. If there is none, it returns the keep that Add would store,
// without an id. It fails with ErrNotFound if the user does not see the target.
func (k Keeps) Find(ctx context.Context, user int32, target athome.Target) (whole athome.Keep, err error) {
	k.DB.CatchUp(ctx)
	err = k.DB.Read(ctx, "read keep", func(t *store.Tx) error {
		keep, err := findKeep(t, user, target)
		if err == nil {
			whole, err = withFiles(t, keep)
		}
		return err
	})
	return whole, err
}

// Add does what Find does, and stores a new keep. A keep for all sites replaces those for single ones, and the reverse.
// So do keeps of one version and of all.
func (k Keeps) Add(ctx context.Context, user int32, target athome.Target) (whole athome.Keep, err error) {
	k.DB.CatchUp(ctx)
	err = k.DB.Write(ctx, "add keep", func(t *store.Tx) error {
		keep, err := findKeep(t, user, target)
		if err != nil {
			return err
		}
		if whole, err = withFiles(t, keep); err != nil || keep.ID != 0 {
			return err
		}
		if err := keep.insertOrReplace(t); err != nil {
			return err
		}
		whole.ID = keep.ID
		return setReleased(t, teleplay.FileIDs(slices.Concat(whole.Files, whole.Gone)), time.Time{})
	})
	k.dropCached(user) // no event says that the keep of an empty list has another site
	return whole, err
}

// insert stores a new keep, and gives it its id.
func (k *activeKeep) insert(t *store.Tx) (err error) {
	if k.ID, err = t.NewID("keeps"); err != nil {
		return err
	}
	if _, err := t.Exec(`INSERT INTO keeps (id, user_id, file_id, folder_id, series, season, list_user, list_id, site, one_version, position)
		VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, (SELECT coalesce(max(position), 0) + 1 FROM keeps))`,
		k.ID, k.User.ID, sqldb.NullID(k.Target.File), sqldb.NullID(k.Target.Folder), k.series, k.Target.Season,
		sqldb.NullID(k.Target.Watcher), k.Target.List, k.Target.Site, k.Target.OneVersion); err != nil {
		return err
	}
	if err := t.NoteUrgent(); err != nil { // without the channel, only a backup says which files the kept chunks are
		return err
	}
	if err := k.recordEpisodes(t); err != nil {
		return err
	}
	if err := k.followFilm(t); err != nil {
		return err
	}
	return k.announce(t)
}

// Remove deletes an active keep of a user or, with everybody, of any user. It releases the user's own last copies that no other keep covers.
func (k Keeps) Remove(ctx context.Context, user, id int32, everybody bool) error {
	k.DB.CatchUp(ctx)
	return k.DB.Write(ctx, "remove keep", func(t *store.Tx) error {
		keep, err := keepWithID(t, user, id, everybody)
		if errors.Is(err, errNoKeep) && everybody {
			return releaseLeftBehind(t, id)
		}
		if err != nil {
			return err
		}
		if err := releaseOwn(t, keep, user); err != nil {
			return err
		}
		return keep.end(t)
	})
}

// End deletes a user's keep whose target is being deleted. It releases no last copy.
func End(t *store.Tx, user, id int32) error {
	keep, err := keepWithID(t, user, id, false)
	if err != nil {
		return err
	}
	return keep.end(t)
}

func keepWithID(t *store.Tx, user, id int32, everybody bool) (*activeKeep, error) {
	keeps, err := activeKeeps(t, user, everybody)
	i := slices.IndexFunc(keeps, func(keep *activeKeep) bool { return keep.ID == id })
	if err != nil || i < 0 {
		return nil, cmp.Or[error](err, errNoKeep)
	}
	return keeps[i], nil
}

// EndOfProfile does what End does, for a person's keeps of the lists of one profile. Its other keeps get the person's versions.
func EndOfProfile(t *store.Tx, user, profile int32) error {
	own, err := keepsOfUser(t, user)
	if err != nil {
		return err
	}
	for _, k := range own.keeps {
		switch {
		case k.Target.Watcher != profile:
		case k.Kind == athome.List:
			err = k.end(t)
		default:
			err = k.announce(t)
		}
		if err != nil {
			return err
		}
	}
	_, err = t.Exec(`UPDATE keeps SET list_user = NULL WHERE user_id = $1 AND list_user = $2 AND list_id = 0`, user, profile)
	return err
}

func (k *activeKeep) end(t *store.Tx) error {
	if _, err := t.Exec(`DELETE FROM keeps WHERE id = $1`, k.ID); err != nil {
		return err
	}
	return k.announce(t)
}

// announce stores events for the user of a keep that was added or removed. They also end the user's cached keeps.
func (k *activeKeep) announce(t *store.Tx) error {
	if k.Kind == athome.List {
		if err := t.AddOwnEvents(k.Target.Watcher, "list", "changed", k.Target.List); err != nil {
			return err
		}
	}
	if k.Kind == athome.Folder {
		return t.AddEvents(k.User.ID, "folder", "changed", k.Target.Folder)
	}
	return t.AddEvents(k.User.ID, "file", "changed", slices.Concat(k.ids, k.versions.leftOut)...)
}

// Covered returns what the active keeps of a user cover. Nobody may change the result.
func (k Keeps) Covered(ctx context.Context, user int32) (c athome.Covered, err error) {
	k.DB.CatchUp(ctx)
	err = k.DB.Read(ctx, "read what a user keeps", func(t *store.Tx) error {
		keeps, err := keepsOfUser(t, user)
		if err == nil {
			c = keeps.covered
		}
		return err
	})
	return c, err
}

// Limit returns the limit for kept files that an administrator has set, in bytes; 0 = the default.
func (k Keeps) Limit(ctx context.Context) (bytes int64, err error) {
	return store.ReadValue[int64](ctx, k.DB, "read the limit for kept files", `SELECT coalesce(max(bytes), 0) FROM keep_limit`)
}

// SetLimit stores what Limit returns.
func (k Keeps) SetLimit(ctx context.Context, bytes int64) error {
	return store.Exec(ctx, k.DB, "store the limit for kept files",
		`INSERT INTO keep_limit VALUES (1, $1) ON CONFLICT (id) DO UPDATE SET bytes = excluded.bytes`, bytes)
}

// findKeep returns the user's keep of a target, or else a new one without an id.
func findKeep(t *store.Tx, user int32, target athome.Target) (*activeKeep, error) {
	own, err := keepsOfUser(t, user)
	if err != nil {
		return nil, err
	}
	if i := slices.IndexFunc(own.keeps, func(k *activeKeep) bool { return k.Target == target }); i >= 0 {
		return own.keeps[i], nil
	}
	found, _, err := activate(t, user, []keepRow{{target: target}})
	switch {
	case err != nil:
		return nil, err
	case len(found) == 0:
		return nil, wording.Fail(teleplay.ErrNotFound, "", noSuchTarget[target.Kind()])
	case len(own.keeps) >= maxKeeps:
		return nil, wording.Fail(teleplay.ErrConflict, "no_room", texts.Plural(maxKeeps,
			"Your list of what is kept at home has {count} entry. Keep whole folders instead, or stop keeping something.",
			"Your list of what is kept at home has {count} entries. Keep whole folders instead, or stop keeping something."))
	case found[0].inFolders > maxKeptFiles:
		return nil, wording.Fail(teleplay.ErrConflict, "no_room", texts.Plural(found[0].inFolders,
			"This folder has {count} file, but a kept folder can have at most {number}. Keep smaller folders.",
			"This folder has {count} files, but a kept folder can have at most {number}. Keep smaller folders.",
			texts.Values{"number": maxKeptFiles}))
	}
	return found[0], nil
}
