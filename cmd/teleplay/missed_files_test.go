package main

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// waitAnswered waits until the bot has confirmed the file of this size, and checks that its sender has it once.
func (f *backupFixture) waitAnswered(size int) {
	f.t.Helper()
	sent := f.sent[size]
	wait.Until(f.t, "the bot confirms the file", func() bool {
		var chat struct{ Messages []chatMessage }
		f.inTelegram("GET", fmt.Sprintf("/users/%d/chats/%d?after_rev=0", sent.person, sent.bot), nil, &chat)
		return slices.ContainsFunc(chat.Messages, func(m chatMessage) bool { return m.ReplyTo == sent.message && strings.HasPrefix(m.Text, "Saved") })
	})
	owners := f.rows(fmt.Sprintf(`SELECT telegram_id FROM files JOIN users u ON u.id = user_id WHERE file_size = %d`, size))
	if !slices.Equal(owners, []string{fmt.Sprint(sent.person)}) {
		f.t.Errorf("the file of %d bytes belongs to %v, want only %d", size, owners, sent.person)
	}
}

// TestFileSentWhileOff loses the database. A file arrives while no node runs. Then the operator starts a new library, and
// tries it with a file, before restore or rebuild brings the old one back.
func TestFileSentWhileOff(t *testing.T) {
	t.Parallel()
	for _, command := range []string{"restore", "rebuild"} {
		t.Run(command, func(t *testing.T) {
			t.Parallel()
			f := newBackupFixture(t, 1, "")
			f.inTelegram("POST", channelPosts, map[string]any{"items": []any{
				map[string]any{"media": map[string]any{"kind": "document", "file_name": "by hand.zip", "source": map[string]any{"seed": 1, "size": 1}}},
			}}, nil)
			f.sendAndWait(3)
			f.backUp()
			saved := f.contents()
			deleted := f.send(1)[0]
			f.waitAnswered(deleted)
			f.node.kill()
			f.deletePost(slices.DeleteFunc(f.posts(), func(p channelPost) bool { return p.Media.Size != deleted })[0].ID) // it was deleted for good
			for _, end := range []string{"", "-wal", "-shm"} {
				os.Remove(filepath.Join(f.data, config.DefaultDatabase+end))
			}
			missed := f.send(1)[0]
			f.serve()
			trial := f.send(1)[0]
			f.waitAnswered(trial)
			replaced := f.contents()
			f.node.kill()

			if command == "restore" {
				wantText(t, f.run(1, f.key+"\nn\n", command), "has a library with files (1)", "nothing was restored")
				wantText(t, f.run(0, f.key+"\ny\n", command), "no longer has: 1\n") // the deleted file, but not the missed one
			} else {
				f.run(0, "", command)
			}
			f.serve()
			f.waitAnswered(missed)
			f.waitAnswered(trial)
			const sizes = `SELECT file_size FROM files ORDER BY file_size`
			all := f.rows(sizes)
			if slices.Contains(all, fmt.Sprint(deleted)) {
				t.Error("the file that was deleted for good is back")
			}
			f.node.kill()
			if command == "rebuild" { // the library now has the post by hand, which is older than the backup and not in it
				f.run(0, f.key+"\ny\n", "restore")
				if got := f.rows(sizes); !slices.Equal(got, all) || got[0] != "1" {
					t.Errorf("after a restore the library has files of %v bytes, want those of the replaced one: %v", got, all)
				}
				return
			}
			f.checkHas(saved)
			kept, _ := filepath.Glob(filepath.Join(f.data, "replaced-*.backup"))
			if len(kept) != 1 {
				t.Fatalf("the data directory has the backup files %q, want one", kept)
			}
			f.data = t.TempDir()
			f.run(0, f.key+"\n", "restore", kept[0])
			f.checkHas(replaced)
		})
	}
}
