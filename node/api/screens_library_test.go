package api_test

import (
	"database/sql"
	"encoding/json"
	"fmt"
	"path"
	"slices"
	"strings"
	"testing"

	"github.com/teleplay/teleplay"
)

// benchDatabase is an empty database for BenchmarkScreens.
type benchDatabase struct {
	url      string
	raw      *sql.DB
	timeOf   string // converts a number of milliseconds since 1970 into SQL
	analyze  string // SQL that updates the statistics, which PostgreSQL does by itself after about a minute
	backends string // a query for the ids of the processes that serve the database, with spaces between them
}

// benchFile is a file of the library of BenchmarkScreens.
type benchFile struct {
	path string
	tags teleplay.Tags
}

// hundredFiles returns 5 films with subtitles and posters, a series of 20 episodes, 3 albums of 10 songs, and
// 35 photos. Their names differ for each n.
func hundredFiles(n int) (files []benchFile) {
	word := func(n int) string { // the order of the words is not that of n
		letters := []byte("Maaaa")
		for i := 1; n > 0; i, n = i+1, n/20 {
			letters[i] = "aeioubdfgklmnprstvwz"[n%20]
		}
		return string(letters)
	}
	for i := range 5 {
		film := fmt.Sprintf("Voyage %s (%d)", word(5*n+i), 1970+(5*n+i)%50)
		for _, name := range []string{film + ".mkv", film + ".en.srt", "poster.jpg"} {
			files = append(files, benchFile{path: path.Join("Films", film, name)})
		}
	}
	for i := range 20 {
		files = append(files, benchFile{path: fmt.Sprintf("Series/Coast %s/Season %d/Coast %[1]s S0%[2]dE%02d.mkv", word(n), 1+i/10, 1+i%10)})
	}
	for i := range 30 {
		tags := teleplay.Tags{Title: "Song", Artist: "The " + word(n), Album: "Tides " + word(3*n+i/10), Track: 1 + i%10}
		files = append(files, benchFile{fmt.Sprintf("Music/%s/%s/%02d Song.mp3", tags.Artist, tags.Album, tags.Track), tags})
	}
	for i := range 35 {
		files = append(files, benchFile{path: fmt.Sprintf("Photos/Trip %s/IMG_%04d.jpg", word(n), i)})
	}
	return files
}

// writeCollection writes files and their folders directly into the database: first the films, then the
// series and the music, and last the photos. So the newest files are those that no member sees. It returns
// the ids of the files and folders by their paths.
func writeCollection(b *testing.B, d benchDatabase, user int32, count int) map[string]int32 {
	var files []benchFile
	for n := range count / 100 {
		files = append(files, hundredFiles(n)...)
	}
	slices.SortStableFunc(files, func(f, g benchFile) int {
		return strings.IndexByte("FSMP", f.path[0]) - strings.IndexByte("FSMP", g.path[0])
	})
	tx, err := d.raw.Begin()
	noError(b, err)
	defer tx.Rollback()
	addFolder, err := tx.Prepare(fmt.Sprintf(`INSERT INTO folders (id, user_id, parent_id, name, name_key, name_sort, created_at, updated_at)
		VALUES ($1, $2, nullif($3, 0), $4, $4, '', %s, %[1]s)`, fmt.Sprintf(d.timeOf, 0)))
	noError(b, err)
	ids := map[string]int32{".": 0}
	nextID := func(name string) int32 {
		ids[name] = int32(len(ids) * 611_953 % 1_500_007) // real ids are random
		return ids[name]
	}
	var folderOf func(string) int32
	folderOf = func(name string) int32 {
		if _, known := ids[name]; !known {
			parent := folderOf(path.Dir(name))
			_, err := addFolder.Exec(nextID(name), user, parent, path.Base(name))
			noError(b, err)
		}
		return ids[name]
	}
	for some := range slices.Chunk(files, 100) {
		var rows []string
		var args []any
		for i, f := range some {
			kind, known := teleplay.KindByName(f.path)
			if !known {
				kind = teleplay.Document
			}
			tags, _ := json.Marshal(f.tags)
			rows = append(rows, fmt.Sprintf(`(%d, %d, %d, %[1]d, %[1]d, 1, %[1]d, 2, %[7]s, $%[4]d, '', '', 1000, '', '%[5]s', 3000, 0, 0, '%[6]s', %[7]s, %[7]s)`,
				nextID(f.path), user, folderOf(path.Dir(f.path)), i+1, kind, tags, fmt.Sprintf(d.timeOf, len(ids))))
			args = append(args, path.Base(f.path))
		}
		_, err := tx.Exec(`INSERT INTO files (id, user_id, folder_id, channel_message_id, source_message, source_chat, document_id, dc, message_date, file_name, name_key, name_sort, file_size, mime_type, file_type, duration, width, height, tags, created_at, updated_at)
			VALUES `+strings.Join(rows, ", "), args...)
		noError(b, err)
	}
	_, err = tx.Exec(`UPDATE stored_keys SET version = 0`) // the catalog computes the keys of the names when it is opened
	noError(b, err)
	noError(b, tx.Commit())
	return ids
}

// writeDetails gives each work two genres and a poster, and each film two actors. One more actor is in 20 films.
func writeDetails(b *testing.B, d benchDatabase) {
	_, err := d.raw.Exec(`INSERT INTO work_genres (work_id, position, genre) SELECT id, 0, 'Genre ' || (id % 10) FROM works UNION ALL SELECT id, 1, 'Other ' || (id % 7) FROM works`)
	noError(b, err)
	_, err = d.raw.Exec(`INSERT INTO work_people (work_id, position, name, name_key, job, role)
		SELECT id, 0, 'Lead ' || (id % 300), 'lead' || (id % 300), 'actor', '' FROM works WHERE kind = 'film'
		UNION ALL SELECT id, 1, 'Guest ' || id, 'guest' || id, 'actor', '' FROM works WHERE kind = 'film'
		UNION ALL SELECT id, 2, 'Star', 'star', 'actor', '' FROM (SELECT id FROM works WHERE kind = 'film' ORDER BY id LIMIT 20) starring`)
	noError(b, err)
	_, err = d.raw.Exec(`INSERT INTO work_pictures (work_id, name, etag, bytes) SELECT id, 'poster', 'etag', $1 FROM works`, []byte("JPEG"))
	noError(b, err)
}

func noError(b *testing.B, err error) {
	b.Helper()
	if err != nil {
		b.Fatal(err)
	}
}
