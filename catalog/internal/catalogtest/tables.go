package catalogtest

import (
	"context"
	"math"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/catalog/internal/store"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

// Titles are the beginnings and ends of file names. A number stands between them.
var Titles = [][2]string{
	{"Das Leben der Anderen (2006) ", ".1080p.BluRay.x264.mkv"}, {"Babylon Berlin S02E", " - Wie es weitergeht.mkv"},
	{"Le Fabuleux Destin d'Amélie Poulain ", ".avi"}, {"千と千尋の神隠し ", ".mkv"}, {"The Wire S03E", ".720p.WEB-DL.mkv"},
	{"Клиника — серия ", ".mp4"}, {"Manu Chao - Clandestino - ", ".flac"},
	{"The.Lord.of.the.Rings.The.Two.Towers.2002.Extended.", ".2160p.UHD.mkv"}, {"Σταθμός ", ".mkv"}, {"Østerbro S01E", ".mkv"},
	{"თბილისის ცა ", ".mp3"},
}

// FillLibrary writes folders and files of a user directly into the database. The first folder has
// the id 1000001, and each folder has up to twenty subfolders. The parameters from and to are the
// ids of the files' first and last message in the storage channel. If folders is 0, the files are
// in the root folder. The parameter order is a factor that shuffles the ids. If it is 1, the id of a file is 2000000
// plus the id of its message. One file in 50,000 has the last title. Each of the other ten titles
// belongs to about one file in ten. The keys for searching and sorting are missing: call RefreshKeys
// if the catalog is already open.
func FillLibrary(t testing.TB, p Database, user int32, folders, from, to, order int) {
	t.Helper()
	raw := p.OpenRaw(t)
	if strings.HasPrefix(p.URL, "sqlite:") {
		Exec(t, raw, `PRAGMA cache_size = -400000`) // SQLite gets a cache of 400,000 KiB, because files with random ids change every page of the database
	}
	Exec(t, raw, `CREATE TABLE IF NOT EXISTS titles (n INTEGER PRIMARY KEY, name TEXT, name2 TEXT)`)
	for i, title := range Titles {
		Exec(t, raw, `INSERT INTO titles VALUES ($1, $2, $3) ON CONFLICT DO NOTHING`, i, title[0], title[1])
	}
	if folders > 0 {
		Exec(t, raw, `INSERT INTO folders (id, user_id, parent_id, name, name_key, name_sort, created_at, updated_at)
			WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < $2)
			SELECT 1000000 + i, $1, CASE WHEN i > 20 THEN 1000000 + (i - 1) / 20 END, 'Folder ' || i, 'folder ' || i, '',
				`+p.SQLTime("0")+`, `+p.SQLTime("0")+` FROM n`, user, folders)
	}
	Exec(t, raw, `INSERT INTO files (id, user_id, folder_id, channel_message_id, source_chat, source_message, document_id, dc, message_date,
			file_name, name_key, name_sort, file_size, mime_type, file_type, duration, width, height, created_at, updated_at)
		WITH RECURSIVE n (i) AS (SELECT $3 + 0 UNION ALL SELECT i + 1 FROM n WHERE i < $4)
		SELECT 2000000 + CAST(i AS BIGINT) * $5 % 1500007, $1, CASE WHEN $2 > 0 THEN 1000001 + i % $2 END, i, 1, i, i, 2, `+p.SQLTime("0")+`,
			name || i || name2, '', '', i * 1000, 'video/mp4', 'video', 100, 1920, 1080, `+p.SQLTime("i")+`, `+p.SQLTime("i")+`
		FROM n JOIN titles t ON t.n = CASE WHEN i % 50000 = 1 THEN 10 ELSE i % 10 END`, user, folders, from, to, order)
	if strings.HasPrefix(p.URL, "postgres:") {
		Exec(t, raw, `ANALYZE`) // otherwise PostgreSQL updates its statistics only after about a minute
	}
}

// DropCaches makes the catalog read everything from the tables again.
func (tc *Catalog) DropCaches() { tc.DB.DropCaches(math.MinInt64, nil) }

// RefreshKeys computes the keys of all files and folders again, for tests that have written rows
// without keys.
func RefreshKeys(ctx context.Context, d *catalog.DB) error {
	if _, err := d.Writer.ExecContext(ctx, `UPDATE stored_keys SET version = 0`); err != nil {
		return err
	}
	return d.RefreshKeys(ctx)
}

func (tc *Catalog) InTransaction(t *testing.T, f func(*store.Tx) error) {
	t.Helper()
	check.OK(t, tc.Write(t.Context(), "test", f))
}

// AddMissingPlays adds the plays for rows that a test has written into watch_progress.
const AddMissingPlays = `INSERT INTO plays (id, user_id, origin_id, file_id, position, duration, completed, ended, client_at, updated_at, work_id, kind)
	SELECT p.id, p.user_id, f.id, f.id, p.position, p.duration, p.completed, p.completed, p.client_at, p.updated_at,
		CASE WHEN f.role = 'episode' THEN f.work_id END, CASE WHEN f.role = 'episode' THEN f.role ELSE '' END
	FROM watch_progress p JOIN files f ON f.id = p.file_id WHERE NOT EXISTS (SELECT 1 FROM plays WHERE file_id = f.id)`

func (tc *Catalog) StoredNumber(t *testing.T, query string, args ...any) (n int32) {
	t.Helper()
	check.OK(t, tc.Reader.QueryRow(query, args...).Scan(&n))
	return n
}
