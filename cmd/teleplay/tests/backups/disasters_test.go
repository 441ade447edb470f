package backups_test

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

	"github.com/teleplay/teleplay/cmd/teleplay/internal/demo"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/recovery"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/settings"
	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/testkit/wait"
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
	f := proctest.NewBackupFixture(t, seed, "")
	f.SendAndWait(files)
	f.Organize(50)
	for range moments {
		for _, d := range disasters {
			// the short variant has these two only together, in the last disaster
			if needs.LongVariant() || (d.name != "machine lost" && d.name != "bot deleted") {
				survive(f, d)
			}
		}
	}
	size := newestCopy(f).Media.Size
	if t.Logf("a backup of %d files has %d bytes", len(f.Sent), size); size > 300*len(f.Sent) {
		t.Error("want at most 3 MB for 10,000 files")
	}
}

// disaster happens after the node was killed, and returns the output of teleplay restore, if that was needed.
type disaster struct {
	name   string
	happen func(*proctest.BackupFixture) string
}

var disasters = []disaster{
	{"machine lost", func(f *proctest.BackupFixture) string { return f.RestoreOnNewMachine() }},
	{"database deleted", func(f *proctest.BackupFixture) string {
		for _, end := range []string{"", "-wal", "-shm"} {
			os.Remove(filepath.Join(f.Data, config.DefaultDatabase+end))
		}
		return f.Run(0, f.Key+"\n", "restore")
	}},
	{"pinned post deleted", func(f *proctest.BackupFixture) string {
		for _, p := range f.Posts() {
			if p.Pinned {
				f.DeletePost(p.ID)
			}
		}
		return f.RestoreOnNewMachine()
	}},
	{"copy half written", func(f *proctest.BackupFixture) string {
		writeHalfCopy(f)
		out := f.RestoreOnNewMachine()
		if !strings.Contains(out, "is damaged") {
			f.T.Errorf("restore does not mention the damaged copy:\n%s", out)
		}
		return out
	}},
	{"bot deleted", func(f *proctest.BackupFixture) string {
		f.ReplaceBot()
		f.Must(config.Save(filepath.Join(f.Data, config.SavedFile), map[string]string{"TELEGRAM_BOT_TOKEN": f.BotToken}))
		return ""
	}},
	{"bot deleted and machine lost", func(f *proctest.BackupFixture) string {
		f.ReplaceBot()
		return f.RestoreOnNewMachine()
	}},
}

func survive(f *proctest.BackupFixture, d disaster) {
	f.SendAndWait(6)
	link := f.Organize(3)
	if d.name == "copy half written" {
		f.BackUp() // this backup is the former one
	}
	f.BackUp()
	saved, oldBot := f.Contents(), f.People[0].Bot
	gone := strings.SplitN(
		f.Rows(
			`SELECT channel_message_id || ' ' || file_size || ' ' || file_name FROM files WHERE missing_at IS NULL AND folder_id IS NULL ORDER BY ` +
				`file_size DESC LIMIT 1`)[0], " ", 3)
	post, _ := strconv.Atoi(gone[0])
	f.DeletePost(int32(post))
	goneSize, _ := strconv.Atoi(gone[1])

	const files = 20
	method, calls := "messages.sendMedia", files
	if f.Random.IntN(2) == 0 {
		method, calls = "messages.sendMessage", len(f.People) // the bot may report all files of a person in one reply
	}
	nth, executed := 1+f.Random.IntN(calls), f.Random.IntN(2) == 0
	f.T.Logf("%s, at call %d of %s (executed: %v)", d.name, nth, method, executed)
	waitHeld := f.HoldCall(method, nth, executed)
	since := f.Send(files)
	waitHeld()
	f.Node.Kill()
	stored := f.Rows(fmt.Sprintf(`SELECT file_size FROM files WHERE file_size >= %d`, since[0]))

	out := d.happen(f)
	if out != "" && !strings.Contains(out, gone[2]) {
		f.T.Errorf("restore does not say that %s is missing:\n%s", gone[2], out)
	}
	newBot := f.People[0].Bot != oldBot
	last := f.Send(1)[0] // it waits for the node, like the files that the node has not stored
	f.Serve()
	f.WaitStored(last)
	f.CheckHas(saved)
	if resp := proctest.OpenURL(f.T, link+"?download=1"); resp.StatusCode != http.StatusOK {
		f.T.Errorf("the public link returns HTTP status %d", resp.StatusCode)
	}

	owners, posts := map[int][]string{}, map[int]int{}
	for _, row := range f.Rows(`SELECT file_size || ' ' || telegram_id || CASE WHEN d.name = 'Recovered' THEN ' Recovered' ELSE '' END
		FROM files f JOIN users u ON u.id = f.user_id LEFT JOIN folders d ON d.id = f.folder_id`) {
		text, owner, _ := strings.Cut(row, " ")
		size, _ := strconv.Atoi(text)
		owners[size] = append(owners[size], owner)
	}
	for _, p := range f.Posts() {
		if strings.HasPrefix(p.Text, "Uploaded to TelePlay") {
			posts[p.Media.Size]++
		}
	}
	for size := range f.Sent {
		if len(owners[size]) > 1 || posts[size] > 1 {
			f.T.Fatalf("the file of %d bytes is in the library %d times and in the channel %d times", size, len(owners[size]), posts[size])
		}
	}
	for _, size := range append(since, last) {
		want := []string{fmt.Sprint(f.Sent[size].Person)}
		switch {
		case size == last || !newBot:
		case out == "" && !slices.Contains(stored, strconv.Itoa(size)), posts[size] == 0:
			want = nil // the deleted bot has not confirmed this file
		}
		if !slices.Equal(owners[size], want) {
			f.T.Fatalf("the file of %d bytes, sent after the backup, belongs to %q, want %q\n%s", size, owners[size], want, out)
		}
	}
	if posts[goneSize] != 0 {
		f.T.Errorf("the deleted post of %s has come back", gone[2])
	}
}

// newestCopy returns the post with the newest backup.
func newestCopy(f *proctest.BackupFixture) (newest proctest.ChannelPost) {
	made := func(p proctest.ChannelPost) string {
		_, at, _ := strings.Cut(p.Text, "Made: ")
		return strings.TrimSuffix(at, "Z")
	}
	for _, p := range f.Posts() {
		if made(p) > made(newest) {
			newest = p
		}
	}
	return newest
}

// writeHalfCopy replaces the newest backup in the channel by its first half.
func writeHalfCopy(f *proctest.BackupFixture) {
	s, _, _ := config.Read(f.Machine(), ".")
	keys, err := telegram.OpenKeys(filepath.Join(f.T.TempDir(), config.KeyStoreFile), s.SealingKeys(), config.KeyStoreName)
	f.Must(err)
	bot, err := recovery.StartBot(f.T.Context(), settings.TelegramOptions(&s, keys, slog.New(slog.DiscardHandler)), config.BotToken(f.Telegram.Bots[1].Token))
	f.Must(err)
	defer bot.Stop()
	post := newestCopy(f)
	var half bytes.Buffer
	f.Must(bot.Download(f.T.Context(), teleplay.File{Message: post.ID, Size: int64(post.Media.Size)}, func(r io.Reader) error {
		_, err := io.CopyN(&half, r, int64(post.Media.Size/2))
		return err
	}))
	_, err = bot.WriteFile(f.T.Context(), post.ID, post.Text, "half", io.NewSectionReader(bytes.NewReader(half.Bytes()), 0, int64(half.Len())))
	f.Must(err)
}

// TestCrashDuringBackup kills the leader at each request of a backup, before and after Telegram has carried it out.
// The library must come back with at least the former copy. Files must be stored while a backup waits for Telegram.
func TestCrashDuringBackup(t *testing.T) {
	needs.Soak(t)
	t.Parallel()
	f := proctest.NewBackupFixture(t, 1, "")
	f.SendAndWait(30)
	f.BackUp()
	saved := f.Contents()
	crashAt := func(method string, nth int) {
		for _, executed := range []bool{false, true} {
			if method == "messages.updatePinnedMessage" {
				f.Node.Kill()
				f.DeletePost(slices.DeleteFunc(f.Posts(), func(p proctest.ChannelPost) bool { return !strings.Contains(p.Text, "list of backups") })[0].ID)
				waitHeld := f.HoldCall(method, nth, executed)
				f.Serve()
				waitHeld()
			} else {
				f.BackUp()
				saved = f.Contents()
				waitHeld := f.HoldCall(method, nth, executed)
				f.Call(f.People[0], "POST", "/api/admin/backup", nil, nil)
				waitHeld()
				f.SendAndWait(1)
			}
			f.Node.Kill()
			crashed := f.Data
			if out := f.RestoreOnNewMachine(); strings.Contains(out, "damaged") {
				t.Errorf("after a crash in %s:\n%s", method, out)
			}
			f.CheckHas(saved)
			f.Data = crashed
			f.Serve()
		}
	}
	crashAt("messages.sendMedia", 1)
	crashAt("messages.editMessage", 1) // the list gets the new post
	for range 5 {
		f.BackUp()
	}
	crashAt("upload.saveFilePart", 1)
	crashAt("messages.editMessage", 1) // the oldest copy is replaced
	crashAt("messages.updatePinnedMessage", 1)
}

// TestTwoMachinesWithOneLibrary starts a copy of a data directory while the original runs.
func TestTwoMachinesWithOneLibrary(t *testing.T) {
	t.Parallel()
	older := proctest.NewBackupFixture(t, 1, "")
	older.SendAndWait(3)
	older.BackUp()
	older.Node.Kill()
	copied := t.TempDir()
	older.Must(os.CopyFS(copied, os.DirFS(older.Data)))
	older.Serve()
	older.BackUp()
	list := func() string {
		return slices.DeleteFunc(older.Posts(), func(p proctest.ChannelPost) bool { return !p.Pinned })[0].Text
	}
	olderList := list()
	admin, port := *older.People[0], older.Port+2
	younger := &proctest.BackupFixture{Fixture: &proctest.Fixture{T: t, Telegram: older.Telegram, Data: copied, Port: port}, Key: older.Key,
		BotToken: older.Telegram.Bots[1].Token, Random: older.Random, Sent: older.Sent, People: []*demo.Client{&admin}}
	saveSettings(younger, []string{"TELEGRAM_BOT_TOKEN=" + younger.BotToken, "TELEGRAM_HELPER_BOT_TOKENS="})
	admin.Node, admin.Bot = fmt.Sprintf("http://127.0.0.1:%d", port), older.Telegram.Bots[1].ID
	younger.Serve()
	younger.Must(admin.Login(t.Context()))
	wait.Until(t, "the younger leader has written its run", func() bool { return list() != olderList })
	older.BackUp() // it reads the list at once, instead of within a minute
	younger.Call(&admin, "POST", "/api/admin/backup", nil, nil)
	for f, words := range map[*proctest.BackupFixture]string{older: "has started first", younger: "has started later"} {
		wait.Until(t, "the log has the alarm", func() bool { return strings.Contains(f.Node.Log(), words) })
		f.Client = *f.People[0]
		f.WaitForBot(words)
		for _, command := range []string{"status", "doctor"} {
			p := proctest.StartProcess(t, f.Machine(), command)
			wait.Until(t, command+" shows the alarm", func() bool { return len(p.Lines) > 0 && bytes.Contains(<-p.Lines, []byte(words)) })
		}
	}
	older.SendAndWait(1)
	size := younger.Send(1)[0]
	wait.Until(t, "the younger leader refuses the file", func() bool { return strings.Contains(younger.Node.Log(), "Another machine runs this library") })
	if older.Telegram.Copies(t)[size] != 0 {
		t.Error("the younger leader has stored a file")
	}
	if status := younger.Upload("a.txt", []byte("text")); status != http.StatusServiceUnavailable {
		t.Errorf("the younger leader responds to an upload with status %d", status)
	}
	older.Node.Kill()
	younger.Node.Kill()
	younger.Serve()
	younger.WaitStored(size)
	if strings.Contains(older.Node.Log()+younger.Node.Log(), older.Key) {
		t.Error("the recovery key is in a log")
	}
}
