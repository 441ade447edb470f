package main

import (
	"bytes"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/server"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/testkit/wait"
	"github.com/teleplay/teleplay/telegram"
)

// TestDisasters lets one library go through each kind of disaster, one after the other. Before each, people change the
// library, it makes a backup, people send more files, and the node is killed at a random moment of storing them.
// "make soak" runs each kind five times with 10,000 files. TELEPLAY_SEED chooses other moments.
func TestDisasters(t *testing.T) {
	t.Parallel()
	files, moments := 150, 1
	if needs.LongVariant() {
		files, moments = 10_000, 5
	}
	seed, _ := strconv.ParseUint(os.Getenv("TELEPLAY_SEED"), 10, 64)
	f := newBackupFixture(t, seed, "")
	f.sendAndWait(files)
	f.organize(50)
	for range moments {
		for _, d := range disasters {
			if needs.LongVariant() || d.name != "machine lost" && d.name != "bot deleted" { // the short variant has these two only together, in the last disaster
				f.survive(d)
			}
		}
	}
	size := f.newestCopy().Media.Size
	if t.Logf("a backup of %d files has %d bytes", len(f.sent), size); size > 300*len(f.sent) {
		t.Error("want at most 3 MB for 10,000 files")
	}
}

// disaster happens after the node was killed, and returns the output of teleplay restore, if that was needed.
type disaster struct {
	name   string
	happen func(*backupFixture) string
}

var disasters = []disaster{
	{"machine lost", func(f *backupFixture) string { return f.restoreOnNewMachine() }},
	{"database deleted", func(f *backupFixture) string {
		for _, end := range []string{"", "-wal", "-shm"} {
			os.Remove(filepath.Join(f.data, config.DefaultDatabase+end))
		}
		return f.run(0, f.key+"\n", "restore")
	}},
	{"pinned post deleted", func(f *backupFixture) string {
		for _, p := range f.posts() {
			if p.Pinned {
				f.deletePost(p.ID)
			}
		}
		return f.restoreOnNewMachine()
	}},
	{"copy half written", func(f *backupFixture) string {
		f.writeHalfCopy()
		out := f.restoreOnNewMachine()
		if !strings.Contains(out, "is damaged") {
			f.t.Errorf("restore does not mention the damaged copy:\n%s", out)
		}
		return out
	}},
	{"bot deleted", func(f *backupFixture) string {
		f.replaceBot()
		f.must(config.Save(filepath.Join(f.data, config.SavedFile), map[string]string{"TELEGRAM_BOT_TOKEN": f.botToken}))
		return ""
	}},
	{"bot deleted and machine lost", func(f *backupFixture) string {
		f.replaceBot()
		return f.restoreOnNewMachine()
	}},
}

func (f *backupFixture) survive(d disaster) {
	f.sendAndWait(6)
	link := f.organize(3)
	if d.name == "copy half written" {
		f.backUp() // this backup is the former one
	}
	f.backUp()
	saved, oldBot := f.contents(), f.people[0].bot
	gone := strings.SplitN(f.rows(`SELECT channel_message_id || ' ' || file_size || ' ' || file_name FROM files WHERE missing_at IS NULL AND folder_id IS NULL ORDER BY file_size DESC LIMIT 1`)[0], " ", 3)
	post, _ := strconv.Atoi(gone[0])
	f.deletePost(int32(post))
	goneSize, _ := strconv.Atoi(gone[1])

	nth, executed := 1+f.random.IntN(20), f.random.IntN(2) == 0
	method := []string{"messages.sendMedia", "messages.sendMessage"}[f.random.IntN(2)]
	f.t.Logf("%s, at call %d of %s (executed: %v)", d.name, nth, method, executed)
	waitHeld := f.holdCall(method, nth, executed)
	since := f.send(20)
	waitHeld()
	f.node.kill()
	stored := f.rows(fmt.Sprintf(`SELECT file_size FROM files WHERE file_size >= %d`, since[0]))

	out := d.happen(f)
	if out != "" && !strings.Contains(out, gone[2]) {
		f.t.Errorf("restore does not say that %s is missing:\n%s", gone[2], out)
	}
	newBot := f.people[0].bot != oldBot
	last := f.send(1)[0] // it waits for the node, like the files that the node has not stored
	f.serve()
	f.waitStored(last)
	f.checkHas(saved)
	if resp := openURL(f.t, link+"?download=1"); resp.StatusCode != http.StatusOK {
		f.t.Errorf("the public link returns HTTP status %d", resp.StatusCode)
	}

	owners, posts := map[int][]string{}, map[int]int{}
	for _, row := range f.rows(`SELECT file_size || ' ' || telegram_id || CASE WHEN d.name = 'Recovered' THEN ' Recovered' ELSE '' END
		FROM files f JOIN users u ON u.id = f.user_id LEFT JOIN folders d ON d.id = f.folder_id`) {
		text, owner, _ := strings.Cut(row, " ")
		size, _ := strconv.Atoi(text)
		owners[size] = append(owners[size], owner)
	}
	for _, p := range f.posts() {
		if strings.HasPrefix(p.Text, "Uploaded to TelePlay") {
			posts[p.Media.Size]++
		}
	}
	for size := range f.sent {
		if len(owners[size]) > 1 || posts[size] > 1 {
			f.t.Fatalf("the file of %d bytes is in the library %d times and in the channel %d times", size, len(owners[size]), posts[size])
		}
	}
	for _, size := range append(since, last) {
		want := []string{fmt.Sprint(f.sent[size].person)}
		switch {
		case size == last || !newBot:
		case out == "" && !slices.Contains(stored, strconv.Itoa(size)), posts[size] == 0:
			want = nil // the deleted bot has not confirmed this file
		}
		if !slices.Equal(owners[size], want) {
			f.t.Fatalf("the file of %d bytes, sent after the backup, belongs to %q, want %q\n%s", size, owners[size], want, out)
		}
	}
	if posts[goneSize] != 0 {
		f.t.Errorf("the deleted post of %s has come back", gone[2])
	}
}

// newestCopy returns the post with the newest backup.
func (f *backupFixture) newestCopy() (newest channelPost) {
	made := func(p channelPost) string {
		_, at, _ := strings.Cut(p.Text, "Made: ")
		return strings.TrimSuffix(at, "Z")
	}
	for _, p := range f.posts() {
		if made(p) > made(newest) {
			newest = p
		}
	}
	return newest
}

// writeHalfCopy replaces the newest backup in the channel by its first half.
func (f *backupFixture) writeHalfCopy() {
	s, _, _ := config.Read(f.machine(), ".")
	keys, err := telegram.OpenKeys(filepath.Join(f.t.TempDir(), config.KeyStoreFile), s.SealingKeys(), config.KeyStoreName)
	f.must(err)
	bot, err := startRecoveryBot(f.t.Context(), server.TelegramOptions(&s, keys, slog.New(slog.DiscardHandler)), config.BotToken(f.tg.Bots[1].Token))
	f.must(err)
	defer bot.stop()
	post := f.newestCopy()
	var half bytes.Buffer
	f.must(bot.download(f.t.Context(), teleplay.File{Message: post.ID, Size: int64(post.Media.Size)}, func(r io.Reader) error {
		_, err := io.CopyN(&half, r, int64(post.Media.Size/2))
		return err
	}))
	_, err = bot.WriteFile(f.t.Context(), post.ID, post.Text, "half", io.NewSectionReader(bytes.NewReader(half.Bytes()), 0, int64(half.Len())))
	f.must(err)
}

// TestCrashDuringBackup kills the leader at each request of a backup, before and after Telegram has carried it out.
// The library must come back with at least the former copy. Files must be stored while a backup waits for Telegram.
func TestCrashDuringBackup(t *testing.T) {
	needs.Soak(t)
	t.Parallel()
	f := newBackupFixture(t, 1, "")
	f.sendAndWait(30)
	f.backUp()
	saved := f.contents()
	crashAt := func(method string, nth int) {
		for _, executed := range []bool{false, true} {
			if method == "messages.updatePinnedMessage" {
				f.node.kill()
				f.deletePost(slices.DeleteFunc(f.posts(), func(p channelPost) bool { return !strings.Contains(p.Text, "list of backups") })[0].ID)
				waitHeld := f.holdCall(method, nth, executed)
				f.serve()
				waitHeld()
			} else {
				f.backUp()
				saved = f.contents()
				waitHeld := f.holdCall(method, nth, executed)
				f.call(f.people[0], "POST", "/api/admin/backup", nil, nil)
				waitHeld()
				f.sendAndWait(1)
			}
			f.node.kill()
			crashed := f.data
			if out := f.restoreOnNewMachine(); strings.Contains(out, "damaged") {
				t.Errorf("after a crash in %s:\n%s", method, out)
			}
			f.checkHas(saved)
			f.data = crashed
			f.serve()
		}
	}
	crashAt("messages.sendMedia", 1)
	crashAt("messages.editMessage", 1) // the list gets the new post
	for range 5 {
		f.backUp()
	}
	crashAt("upload.saveFilePart", 1)
	crashAt("messages.editMessage", 1) // the oldest copy is replaced
	crashAt("messages.updatePinnedMessage", 1)
}

// TestTwoMachinesWithOneLibrary restores a library while its old machine still runs.
func TestTwoMachinesWithOneLibrary(t *testing.T) {
	t.Parallel()
	older := newBackupFixture(t, 1, "")
	older.sendAndWait(3)
	older.backUp()
	list := func() string {
		return slices.DeleteFunc(older.posts(), func(p channelPost) bool { return !p.Pinned })[0].Text
	}
	olderList := list()
	admin, port := *older.people[0], older.port+2
	younger := &backupFixture{fixture: &fixture{t: t, tg: older.tg, port: port}, key: older.key, botToken: older.tg.Bots[1].Token, random: older.random, sent: older.sent, people: []*demoClient{&admin}}
	younger.restoreOnNewMachine()
	admin.node, admin.bot = fmt.Sprintf("http://127.0.0.1:%d", port), older.tg.Bots[1].ID
	younger.serve()
	younger.must(admin.login(t.Context()))
	wait.Until(t, "the younger leader has written its run", func() bool { return list() != olderList })
	older.backUp() // it reads the list at once, instead of within a minute
	younger.call(&admin, "POST", "/api/admin/backup", nil, nil)
	for f, words := range map[*backupFixture]string{older: "has started first", younger: "has started later"} {
		wait.Until(t, "the log has the alarm", func() bool { return strings.Contains(f.node.log(), words) })
		f.demoClient = *f.people[0]
		f.waitForBot(words)
		for _, command := range []string{"status", "doctor"} {
			p := startProcess(t, f.machine(), command)
			wait.Until(t, command+" shows the alarm", func() bool { return len(p.lines) > 0 && bytes.Contains(<-p.lines, []byte(words)) })
		}
	}
	older.sendAndWait(1)
	size := younger.send(1)[0]
	wait.Until(t, "the younger leader refuses the file", func() bool { return strings.Contains(younger.node.log(), "Another machine runs this library") })
	if older.tg.copies(t)[size] != 0 {
		t.Error("the younger leader has stored a file")
	}
	if status := younger.upload("a.txt", []byte("text")); status != http.StatusServiceUnavailable {
		t.Errorf("the younger leader responds to an upload with status %d", status)
	}
	older.node.kill()
	younger.node.kill()
	younger.serve()
	younger.waitStored(size)
	if strings.Contains(older.node.log()+younger.node.log(), older.key) {
		t.Error("the recovery key is in a log")
	}
}
