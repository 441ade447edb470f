package keeps

import (
	"context"
	"slices"

	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/move"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// maxSuggestions is how many folders Safety suggests.
const maxSuggestions = 5

// Safety counts everybody's files outside the trash, and suggests folders of one user. Of single files it reads only
// those of which atHome names a post.
func (k Keeps) Safety(ctx context.Context, user int32, atHome *teleplay.PostFilter) (s move.Safety, err error) {
	k.DB.CatchUp(ctx)
	err = k.DB.Read(ctx, "count the files that have a copy at home", func(t *store.Tx) error {
		if err := t.RaiseTimeout(); err != nil {
			return err
		}
		s = move.Safety{}
		if err := t.Row(`SELECT count(*), CAST(coalesce(sum(file_size), 0) AS BIGINT),
			CAST(coalesce(sum(CASE WHEN missing_at IS NULL THEN file_size END), 0) AS BIGINT)
			FROM files WHERE deleted_at IS NULL`).Scan(&s.All.Files, &s.All.Bytes, &s.RoomNeeded); err != nil {
			return err
		}
		if err := countAtHome(t, atHome, &s); err != nil {
			return err
		}
		s.Irreplaceable, err = irreplaceableFolders(t, user)
		return err
	})
	return s, err
}

func countAtHome(t *store.Tx, atHome *teleplay.PostFilter, s *move.Safety) error {
	trash, err := store.List(t, store.ScanID, `SELECT id FROM files WHERE deleted_at IS NOT NULL ORDER BY id`)
	if err != nil {
		return err
	}
	return t.EachBareFile("f.channel_message_id", atHome.Posts, func(f store.BareFile) {
		if _, deleted := slices.BinarySearch(trash, f.ID); deleted || !atHome.Matches(f.File) {
			return
		}
		s.AtHome.Files++
		s.AtHome.Bytes += f.Size
		if f.Missing.IsZero() {
			s.RoomNeeded -= f.Size
		}
	})
}

// irreplaceableFolders returns the user's folders that nobody keeps, and whose own files are mostly photos and home videos.
func irreplaceableFolders(t *store.Tx, user int32) ([]move.Folder, error) {
	const personal = `f.role IN ('photo', 'clip')`
	folders, err := store.List(t, func(s store.Scanner) (f move.Folder, err error) {
		err = s.Scan(&f.ID, &f.Name, &f.Files, &f.Bytes)
		return f, err
	}, `SELECT d.id, d.name, count(*), CAST(sum(f.file_size) AS BIGINT) FROM files f JOIN folders d ON d.id = f.folder_id
		WHERE f.user_id = $1 AND f.deleted_at IS NULL AND f.missing_at IS NULL GROUP BY d.id, d.name
		HAVING 2 * sum(CASE WHEN `+personal+` THEN f.file_size END) > sum(f.file_size) ORDER BY 4 DESC, d.id`, user)
	if err != nil {
		return nil, err
	}
	keeps, err := everybodysKeeps(t)
	kept := coveredBy(keeps).Folders
	folders = slices.DeleteFunc(folders, func(f move.Folder) bool { return kept[f.ID] })
	return folders[:min(len(folders), maxSuggestions)], err
}

// UnmovedChannels returns the former storage channels that have a post of a file that is not missing.
func (k Keeps) UnmovedChannels(ctx context.Context) (channels []int64, err error) {
	err = k.DB.Read(ctx, "list the former storage channels that files need", func(t *store.Tx) error {
		if err := t.RaiseTimeout(); err != nil {
			return err
		}
		channels, err = store.List(t, func(s store.Scanner) (id int64, err error) {
			err = s.Scan(&id)
			return id, err
		}, `SELECT DISTINCT channel FROM (`+store.FormerPosts(`file_id NOT IN (SELECT id FROM files WHERE missing_at IS NOT NULL)`)+`) unmoved`)
		return err
	})
	return channels, err
}

// HasUnsent reports whether a missing file waits to be sent from home.
func (k Keeps) HasUnsent(ctx context.Context) (has bool, err error) {
	return store.Exists(ctx, k.DB, "look for files that wait to be sent from home",
		`SELECT 1 FROM moving_files q CROSS JOIN files f WHERE f.id = q.file_id AND q.lost = false AND f.missing_at IS NOT NULL`)
}
