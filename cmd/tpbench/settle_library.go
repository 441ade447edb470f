package main

import (
	"bytes"
	"context"
	"fmt"
	"os/exec"
	"path"
	"strings"
	"time"
)

// videoLibrary describes a library. Each 100 of its files are 10 films and 3 series with two seasons, in 19 folders.
type videoLibrary struct {
	paths []string
	works int
}

func newVideoLibrary(files int) (l videoLibrary) {
	for ; len(l.paths) < files; l.works++ {
		title := madeUpTitle(l.works)
		if l.works%13 < 10 {
			l.paths = append(l.paths, fmt.Sprintf("Films/%[1]s (%[2]d)/%[1]s (%[2]d).mkv", title, 1970+l.works%50))
			continue
		}
		for i := range 30 {
			l.paths = append(l.paths, fmt.Sprintf("Series/%[1]s/Season %[2]d/%[1]s S%02[2]dE%02[3]d.mkv", title, 1+i/15, 1+i%15))
		}
	}
	return l
}

// madeUpTitle returns another title for each number. It has no digits, which could be read as a year.
func madeUpTitle(number int) string {
	syllables := strings.NewReplacer("0", "ba", "1", "de", "2", "fi", "3", "go", "4", "ku", "5", "la", "6", "me", "7", "ni", "8", "ro", "9", "tu")
	return syllables.Replace(fmt.Sprintf("Al%02d Or%03d", number%100, number/100))
}

// videoSize returns the size of the file with this index. Files of one size would count as duplicates.
func videoSize(index int) int64 { return 700e6 + int64(index) }

func (l videoLibrary) posts(t *fakeTelegram) (posts []jsonObject) {
	for i, p := range l.paths {
		posts = append(posts, t.videoMessage(path.Base(p), uint32(i), videoSize(i), time.Hour))
	}
	return posts
}

// oldSchema has the columns of the old TelePlay that "teleplay import" reads.
const oldSchema = `
	CREATE TABLE users (id INTEGER PRIMARY KEY, telegram_id, username, first_name, last_name, created_at DEFAULT CURRENT_TIMESTAMP, last_active);
	CREATE TABLE folders (id INTEGER PRIMARY KEY, user_id DEFAULT 1, parent_id, name, created_at DEFAULT '2024-01-01 12:00:00', updated_at);
	CREATE TABLE files (id INTEGER PRIMARY KEY, user_id DEFAULT 1, folder_id, channel_message_id, file_name, file_size,
		mime_type DEFAULT 'video/x-matroska', file_type DEFAULT 'video', duration DEFAULT 3600, width DEFAULT 1920, height DEFAULT 1080,
		thumbnail_file_id, public_hash, created_at DEFAULT '2024-01-01 12:00:00', updated_at);
	CREATE TABLE watch_progress (id INTEGER PRIMARY KEY, user_id, file_id, position, duration, completed, updated_at);`

// writeOldLibrary posts the files in the storage channel, and writes a database of the old TelePlay for them.
func (l videoLibrary) writeOldLibrary(ctx context.Context, t *fakeTelegram, file string) error {
	messages, err := t.post(ctx, t.Channels[0].ID, l.posts(t)...)
	if err != nil {
		return err
	}
	script := fmt.Appendf(nil, "BEGIN; %s INSERT INTO users (telegram_id) VALUES (%d);\n", oldSchema, t.Users[0].ID)
	folders := map[string]int{}
	for i, p := range l.paths {
		dir := ""
		for name := range strings.SplitSeq(path.Dir(p), "/") {
			parent := folders[dir]
			if dir = path.Join(dir, name); folders[dir] == 0 {
				id := len(folders) + 1
				folders[dir] = id
				script = fmt.Appendf(script, "INSERT INTO folders (id, parent_id, name) VALUES (%d, nullif(%d, 0), '%s');\n", id, parent, name)
			}
		}
		script = fmt.Appendf(script, "INSERT INTO files (folder_id, channel_message_id, file_name, file_size) VALUES (%d, %d, '%s', %d);\n",
			folders[dir], messages[i], path.Base(p), videoSize(i))
	}
	cmd := exec.CommandContext(ctx, "sqlite3", "-bail", file)
	cmd.Stdin = bytes.NewReader(append(script, "COMMIT;"...))
	if out, err := cmd.CombinedOutput(); err != nil {
		return fmt.Errorf("write the old library with the program sqlite3: %w: %s", err, out)
	}
	return nil
}
