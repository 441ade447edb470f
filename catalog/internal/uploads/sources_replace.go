package uploads

import (
	"slices"
	"time"

	"github.com/teleplay/teleplay/catalog/internal/sqldb"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/ingest/sources"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// selectDoubt returns the SQL for the open doubt about the file in a column. It is empty if there is none.
func selectDoubt(column string) string {
	return `coalesce((SELECT d.reason` + store.OpenDoubts + ` WHERE d.file_id = ` + column + `), '')`
}

// replacer lets a file of a user take the place of its earlier versions.
type replacer struct {
	t          *store.Tx
	user, file int32
}

// settle replaces the old file, or records the doubt about that. If the old file was doubtful itself, the file is then
// compared with the one that has stayed for this reason, unless that is another file.
func (r replacer) settle(q sources.Query, old int32, doubt sources.Doubt, confirmed bool) error {
	for old != 0 && old != r.file {
		if doubt != "" && !confirmed {
			return r.stayBeside(old, doubt)
		}
		older, reason, err := takeDoubt(r.t, r.user, old)
		if err != nil {
			return err
		}
		if err := r.replace(old); err != nil || reason.MeansOtherFile() {
			return err
		}
		old, doubt = older, reason
		if i := slices.IndexFunc(q.Candidates, func(c sources.Candidate) bool { return c.File == older }); i >= 0 && reason != sources.OtherLogin {
			doubt = q.DoubtAbout(q.Candidates[i])
		}
	}
	return nil
}

// stayBeside records a doubt. The file may be the same film, so it is hidden from the same children. If it counts as
// another file, the age only hides it.
func (r replacer) stayBeside(old int32, doubt sources.Doubt) error {
	const update = `UPDATE files AS f SET min_age = o.min_age, age_inherited = (o.age_inherited OR $3) FROM files o
		WHERE o.id = $1 AND f.id = $2 AND o.min_age > coalesce(f.min_age, -1)`
	if _, err := r.t.Exec(update, old, r.file, doubt.MeansOtherFile()); err != nil {
		return err
	}
	_, err := r.t.Exec(`INSERT INTO doubts (file_id, old_id, reason) VALUES ($1, $2, $3)`, r.file, old, doubt)
	return err
}

// decide carries out a person's decision about a doubtful file that is in the library.
func (r replacer) decide(replace bool) error {
	old, _, err := takeDoubt(r.t, r.user, r.file)
	if err != nil || !replace {
		return err
	}
	return r.settle(sources.Query{}, old, "", true)
}

// takeDoubt deletes the doubt about a file of the user, and returns it if it was open; otherwise old is 0.
func takeDoubt(t *store.Tx, user, file int32) (old int32, reason sources.Doubt, err error) {
	query := `SELECT coalesce(max(d.old_id), 0), coalesce(max(d.reason), '')` + store.OpenDoubts + `
		WHERE n.user_id = $1 AND d.file_id = $2`
	if err := t.Row(query, user, file).Scan(&old, &reason); err != nil || old == 0 {
		return 0, "", err
	}
	_, err = t.Exec(`DELETE FROM doubts WHERE file_id = $1`, file)
	return old, reason, err
}

// replace moves an old file to the trash. The file gets its name and folder, its links, its correction and its age, and everybody's
// playback positions, entries of lists, favourites, keeps, tracks and delays, except those that the file has already.
func (r replacer) replace(id int32) error {
	t := r.t
	old, err := t.OwnFile(r.user, id)
	if err != nil {
		return err
	}
	if err := t.TrashFile(r.user, id); err != nil {
		return err
	}
	statements := []string{
		`UPDATE files SET replaced_at = deleted_at WHERE id = $1 AND id <> $2`,
		`UPDATE sources SET replaced = true WHERE file_id = $1 AND user_id = (SELECT user_id FROM files WHERE id = $2)`,
		`UPDATE links SET shared = false WHERE file_id = $2 AND EXISTS (SELECT 1 FROM links o WHERE o.file_id = $1 AND o.shared)`,
		`UPDATE links SET file_id = $2 WHERE file_id = $1`,
		`INSERT INTO work_choice_files SELECT choice_id, $2, is_first, has_left FROM work_choice_files WHERE file_id = $1 ON CONFLICT DO NOTHING`,
		// With its series, an episode does not count as a new one, which would follow the corrections of the others.
		`UPDATE files AS f SET work_id = o.work_id, correction = o.correction FROM files o
			WHERE o.id = $1 AND f.id = $2 AND f.user_id = o.user_id AND (o.correction IS NOT NULL OR f.role = '' AND o.role IN ('episode', 'special'))`,
	}
	for _, table := range []string{"favorites", "keeps", "film_choices"} {
		statements = append(statements, `UPDATE `+table+` SET file_id = $2
			WHERE file_id = $1 AND user_id NOT IN (SELECT user_id FROM `+table+` WHERE file_id = $2)`)
	}
	for _, statement := range statements {
		if _, err := t.Exec(statement, id, r.file); err != nil {
			return err
		}
	}
	if err := t.Entries().Replace(id, r.file); err != nil {
		return err
	}
	if err := t.Plays().Replace(id, r.file); err != nil {
		return err
	}
	if err := t.AgesOf(r.user).Inherit(id, r.file); err != nil {
		return err
	}
	f, err := t.OwnFile(r.user, r.file)
	if err == nil && looksUnchanged(old, f) {
		_, err = t.Exec(`UPDATE files SET modified_at = $2 WHERE id = $1`, f.ID, sqldb.Time(old.Modified.Add(time.Second)))
	}
	if err != nil || (f.Name == old.Name && f.Folder == old.Folder) {
		return err
	}
	return unlessRefused(t.ChangeFile(r.user, f, teleplay.FileChange{Name: &old.Name, Folder: &old.Folder}))
}

// looksUnchanged reports whether a program that compares sizes and dates would miss a replacement. Earlier ones may have
// added seconds to the old date.
func looksUnchanged(old, next teleplay.File) bool {
	added := old.Modified.Unix() - next.Modified.Unix()
	return old.Size == next.Size && !next.Modified.IsZero() && added >= 0 && added < 60
}

// repair gives a missing file the posts of an upload with its content. Its remaining old posts are deleted. The caller announces the change.
func repair(t *store.Tx, id int32, posted teleplay.Upload) (teleplay.File, error) {
	f, err := store.ScanFile(t.Row(store.SelectFileAsOwner+`WHERE f.id = $1`, id))
	if err != nil {
		return f, err
	}
	remaining, err := store.List(t, store.ScanID, `SELECT channel_message_id FROM segments WHERE file_id = $1 AND NOT missing ORDER BY 1`, id)
	if err != nil {
		return f, err
	}
	if err := t.SetPosts(f.User, id, postsOf(posted)); err != nil {
		return f, err
	}
	if _, err := t.Exec(`UPDATE files SET message_date = $2, dc = $3 WHERE id = $1`,
		id, sqldb.Time(posted.File.Date), sqldb.NullIfZero(posted.DC)); err != nil {
		return f, err
	}
	if _, err := t.Exec(`DELETE FROM segment_sets WHERE file_id = $1`, id); err != nil {
		return f, err
	}
	if err := t.DeleteUnusedPosts(remaining); err != nil {
		return f, err
	}
	return store.ScanFile(t.Row(store.SelectFileAsOwner+`WHERE f.id = $1`, id))
}

// RepairRecovered is for an upload that a restore has found in the channel. If its owner has a file with its hash that is
// missing or has not moved, it was sent again after the backup. That file gets the posts, and so keeps its place and its age.
// Otherwise the result has no id.
func RepairRecovered(t *store.Tx, owner int32, r teleplay.Recovered) (f teleplay.File, err error) {
	if r.Hash == "" {
		return f, nil
	}
	err = t.Row(`SELECT coalesce(min(id), 0)
		FROM files`+t.DB.Dialect.IndexedBy("files_missing")+`WHERE missing_at IS NOT NULL
		AND user_id = $1 AND content_hash = $2 AND deleted_at IS NULL AND NOT attached`,
		owner, r.Hash).Scan(&f.ID)
	if err == nil && f.ID == 0 && !r.File.Address.IsZero() {
		err = t.Row(`SELECT coalesce(min(f.id), 0) FROM files f`+t.DB.Dialect.IndexedBy("files_kind_size")+`
			WHERE f.user_id = $1 AND f.file_type = $3 AND f.file_size = $4 AND f.deleted_at IS NULL AND f.content_hash = $2 AND NOT f.attached
			AND coalesce((SELECT channel FROM post_addresses WHERE number = f.channel_message_id), `+store.FirstChannel+`) <> `+store.CurrentChannel,
			owner, r.Hash, store.SanitizeFile(r.File).Kind, r.File.Size).Scan(&f.ID)
	}
	if err != nil || f.ID == 0 {
		return f, err
	}
	return repair(t, f.ID, r.Upload)
}

func postsOf(u teleplay.Upload) []teleplay.Segment {
	u.File.Document = u.Document
	return u.File.Posts()
}
