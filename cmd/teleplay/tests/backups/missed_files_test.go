package backups_test

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/demo"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// waitAnswered waits until the bot has confirmed the file of this size, and checks that its sender has it once.
func waitAnswered(f *proctest.BackupFixture, size int) {
	f.T.Helper()
	sent := f.Sent[size]
	wait.Until(f.T, "the bot confirms the file", func() bool {
		var chat struct{ Messages []demo.ChatMessage }
		f.InTelegram("GET", fmt.Sprintf("/users/%d/chats/%d?after_rev=0", sent.Person, sent.Bot), nil, &chat)
		return slices.ContainsFunc(chat.Messages, func(m demo.ChatMessage) bool { return m.ReplyTo == sent.Message && strings.HasPrefix(m.Text, "Saved") })
	})
	owners := f.Rows(fmt.Sprintf(`SELECT telegram_id FROM files JOIN users u ON u.id = user_id WHERE file_size = %d`, size))
	if !slices.Equal(owners, []string{fmt.Sprint(sent.Person)}) {
		f.T.Errorf("the file of %d bytes belongs to %v, want only %d", size, owners, sent.Person)
	}
}

// TestFileSentWhileOff loses the database. A file arrives while no node runs. Then the operator starts a new library, and
// tries it with a file, before restore or rebuild brings the old one back.
func TestFileSentWhileOff(t *testing.T) {
	t.Parallel()
	for _, command := range []string{"restore", "rebuild"} {
		t.Run(command, func(t *testing.T) {
			t.Parallel()
			f := proctest.NewBackupFixture(t, 1, "")
			f.InTelegram("POST", proctest.ChannelPosts, map[string]any{"items": []any{
				map[string]any{"media": map[string]any{"kind": "document", "file_name": "by hand.zip", "source": map[string]any{"seed": 1, "size": 1}}},
			}}, nil)
			f.SendAndWait(3)
			f.BackUp()
			saved := f.Contents()
			deleted := f.Send(1)[0]
			waitAnswered(f, deleted)
			f.Node.Kill()
			f.DeletePost(slices.DeleteFunc(f.Posts(), func(p proctest.ChannelPost) bool { return p.Media.Size != deleted })[0].ID) // it was deleted for good
			for _, end := range []string{"", "-wal", "-shm"} {
				os.Remove(filepath.Join(f.Data, config.DefaultDatabase+end))
			}
			missed := f.Send(1)[0]
			f.Serve()
			trial := f.Send(1)[0]
			waitAnswered(f, trial)
			replaced := f.Contents()
			f.Node.Kill()

			if command == "restore" {
				proctest.WantText(t, f.Run(1, f.Key+"\nn\n", command), "has a library with files (1)", "nothing was restored")
				proctest.WantText(t, f.Run(0, f.Key+"\ny\n", command), "no longer has: 1\n") // the deleted file, but not the missed one
			} else {
				f.Run(0, "", command)
			}
			f.Serve()
			waitAnswered(f, missed)
			waitAnswered(f, trial)
			const sizes = `SELECT file_size FROM files ORDER BY file_size`
			all := f.Rows(sizes)
			if slices.Contains(all, fmt.Sprint(deleted)) {
				t.Error("the file that was deleted for good is back")
			}
			f.Node.Kill()
			if command == "rebuild" { // the library now has the post by hand, which is older than the backup and not in it
				f.Run(0, f.Key+"\ny\n", "restore")
				if got := f.Rows(sizes); !slices.Equal(got, all) || got[0] != "1" {
					t.Errorf("after a restore the library has files of %v bytes, want those of the replaced one: %v", got, all)
				}
				return
			}
			f.CheckHas(saved)
			kept, _ := filepath.Glob(filepath.Join(f.Data, "replaced-*.backup"))
			if len(kept) != 1 {
				t.Fatalf("the data directory has the backup files %q, want one", kept)
			}
			f.Data = t.TempDir()
			f.Run(0, f.Key+"\n", "restore", kept[0])
			f.CheckHas(replaced)
		})
	}
}
