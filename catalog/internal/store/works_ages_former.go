package store

import (
	"github.com/teleplay/teleplay/catalog/internal/entries"
	"github.com/teleplay/teleplay/catalog/internal/sqldb"
)

// An age outlives its file and its name. It waits for the next work with the same name, until a person sets the age of such a work. The age of
// an attached file also waits for the next file of its post, whatever name that has.

// withAgeKeys begins a statement with the table named: the keys and years under which the works $1 find former ages. An album
// also has its title and artist, because its key depends on its folder.
func (t *Tx) withAgeKeys() string {
	listed := t.DB.Dialect.InList("w.id", "$1")
	return `WITH named (work_id, key, year, min_age) AS (
		SELECT w.id, k.key, w.name_year, w.min_age FROM works w CROSS JOIN work_keys k WHERE k.work_id = w.id AND ` + listed + `
		UNION ALL SELECT w.id, substr(w.user_id || ' ' || w.name || ' / ' || w.artist, 1, 200), w.name_year, w.min_age FROM works w
		WHERE ` + WithoutIndex(`w.kind = 'album' AND w.name <> ''`) + ` AND ` + listed + `) `
}

// fitsName is an SQL condition: the former age o counts for the row n of named. In doubt it does.
const fitsName = `o.key = n.key AND (o.year IN (0, n.year) OR n.year = 0)`

// remember stores the ages of works, and the higher ones of some of their episodes.
func (a FileAges) remember(works, files []int32) error {
	if len(works) == 0 {
		return nil
	}
	_, err := a.t.Exec(a.t.withAgeKeys()+`INSERT INTO former_ages AS o (key, year, item, min_age) SELECT key, year, item, max(min_age) FROM (
			SELECT key, year, '' AS item, min_age FROM named
			UNION ALL SELECT n.key, n.year, `+entries.EpisodeOf("f")+`, f.min_age FROM files f CROSS JOIN named n
			WHERE `+a.t.DB.Dialect.InList("f.id", "$2")+` AND n.work_id = f.work_id + 0 AND f.min_age > coalesce(n.min_age, -1)) ages
		WHERE min_age IS NOT NULL AND item IS NOT NULL GROUP BY key, year, item
		ON CONFLICT (key, year, item) DO UPDATE SET min_age = excluded.min_age WHERE excluded.min_age > o.min_age`,
		sqldb.JSONList(works...), sqldb.JSONList(files...))
	return err
}

// Remember is called before files are deleted, or get other bytes.
func (a FileAges) Remember(files []int32) error {
	listed, list := a.t.DB.Dialect.InList("f.id", "$1"), sqldb.JSONList(files...)
	if _, err := a.t.Exec(`UPDATE post_addresses SET former_age = gone.min_age FROM (
			SELECT coalesce(s.channel_message_id, f.channel_message_id) AS post, f.min_age FROM files f LEFT JOIN segments s ON s.file_id = f.id
			WHERE `+listed+` AND f.attached) gone
		WHERE number = gone.post AND former_age IS DISTINCT FROM gone.min_age`, list); err != nil {
		return err
	}
	works, err := List(a.t, ScanID, `SELECT f.work_id FROM files f WHERE `+listed+` AND `+WithoutIndex(`f.work_id IS NOT NULL AND f.min_age IS NOT NULL`), list)
	if err != nil {
		return err
	}
	return a.remember(Union(works), files)
}

// recall gives former ages to works that have got new names, and to episodes that have got new places. The caller settles their files.
func (a FileAges) recall(works, files []int32) error {
	if has, err := a.t.Exists(`SELECT 1 FROM former_ages LIMIT 1`); err != nil || !has {
		return err
	}
	in := a.t.DB.Dialect.InList
	raised, err := List(a.t, ScanID, a.t.withAgeKeys()+`UPDATE works SET min_age = former.age FROM (
			SELECT n.work_id, max(o.min_age) AS age FROM named n CROSS JOIN former_ages o WHERE `+fitsName+` AND o.item = '' GROUP BY 1) former
		WHERE id = former.work_id AND NOT age_chosen AND former.age > coalesce(min_age, -1) RETURNING id`, sqldb.JSONList(works...))
	if err != nil {
		return err
	}
	if _, err := a.t.Exec(`UPDATE files SET age_inherited = true WHERE min_age IS NULL AND `+in("work_id", "$1"), sqldb.JSONList(raised...)); err != nil {
		return err
	}
	ofEpisode := `(SELECT max(o.min_age) FROM (SELECT k.key, w.name_year AS year FROM works w CROSS JOIN work_keys k
		WHERE w.id = f.work_id AND k.work_id = w.id) n CROSS JOIN former_ages o WHERE ` + fitsName + ` AND o.item = ` + entries.EpisodeOf("f") + `)`
	episodes := `files f WHERE f.episode_number > 0 AND f.age_basis <> 'person' AND ` + in("f.id", "$1")
	_, err = a.raise(ageSource{ofEpisode, `true`, episodes}, sqldb.JSONList(files...))
	return err
}

// forget deletes the former ages that count for a work and for the posts of its files.
func (a FileAges) forget(work int32) error {
	if _, err := a.t.Exec(a.t.withAgeKeys()+`DELETE FROM former_ages WHERE (key, year) IN (SELECT key, year FROM named)`, sqldb.JSONList(work)); err != nil {
		return err
	}
	_, err := a.t.Exec(`UPDATE post_addresses SET former_age = NULL WHERE former_age IS NOT NULL AND (channel, message) IN (
		SELECT a.channel, a.message FROM files f LEFT JOIN segments s ON s.file_id = f.id CROSS JOIN post_addresses a
		WHERE f.work_id = $1 AND a.number = coalesce(s.channel_message_id, f.channel_message_id))`, work)
	return err
}
