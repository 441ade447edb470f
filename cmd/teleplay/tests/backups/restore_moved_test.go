package backups_test

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// TestRestoreWithoutTheChannel has only a file that was copied from a node.
func TestRestoreWithoutTheChannel(t *testing.T) {
	t.Parallel()
	f := proctest.NewBackupFixture(t, 1, "")
	f.SendAndWait(3)
	f.BackUp()
	f.Node.Kill()
	saved := f.Contents()
	files, _ := filepath.Glob(filepath.Join(f.Data, "backups", "*.backup"))
	content, err := os.ReadFile(files[0])
	f.Must(err)
	newMachine := func() {
		f.Data = t.TempDir()
		f.Must(os.Mkdir(filepath.Join(f.Data, "backups"), 0o700))
		f.Must(os.WriteFile(filepath.Join(f.Data, "backups", "copied.backup"), content, 0o600))
		f.Must(os.WriteFile(filepath.Join(f.Data, "backups", "cut.backup"), content[:len(content)-1], 0o600))
	}
	wantLibrary := func(channel int64) {
		t.Helper()
		f.CheckHas(saved)
		if s, _, _ := config.Read(f.Machine(), "."); int64(s.Channel) != f.Telegram.ChannelID || s.Storage().Current() != channel {
			t.Fatalf("the node has the channels %+v, want %d as the last", s.Storage(), channel)
		}
	}
	next := proctest.MakeNextChannel(f.InTelegram, f.People[0].Bot)
	newMachine()
	f.Must(config.Save(filepath.Join(f.Data, config.SavedFile), map[string]string{"TELEGRAM_STORAGE_CHANNEL_ID": fmt.Sprint(next.Peer)}))
	proctest.WantText(t, f.Run(2, f.Key+"\n", "restore"), "the recovery key is for the channel")

	f.ReplaceBot()
	f.InTelegram("DELETE", "/channels/1700000001", nil, nil)
	f.Data = t.TempDir()
	proctest.WantText(t, f.Run(0, f.Key+"\n"+f.BotToken+"\n", "restore", files[0]), "move the library there", "press Start in @new")
	if wantLibrary(f.Telegram.ChannelID); len(f.Rows(`SELECT id FROM files WHERE missing_at IS NOT NULL`)) > 0 {
		t.Error("the restore has marked files as missing")
	}

	newMachine()
	s := proctest.StartSetup(t, f.Machine())
	s.Answer(fmt.Sprintf("%d\n%s\n%s", f.Telegram.APIID, f.Telegram.APIHash, f.BotToken), "Waiting for the bot to be added")
	next = proctest.MakeNextChannel(f.InTelegram, f.People[0].Bot)
	s.Want("Type 1 for: Second home")
	s.Answer("1", "This machine has backups")
	s.Answer(f.Key+"\n-\n\n", "cut.backup is damaged")
	s.Answer("\ny", "/auth#k=")
	proctest.WaitNode(t, s.Process, f.Port)
	wantLibrary(next.Peer)
	f.SendAndWait(1)
	f.BackUp()
	s.Kill()

	if !needs.LongVariant() { // each command must log the bot in again
		return
	}
	saved, f.Data = f.Contents(), t.TempDir()
	f.Run(0, fmt.Sprintf("%s\n%d\n%s\n%s\n%d\n", f.Key, f.Telegram.APIID, f.Telegram.APIHash, f.BotToken, next.Peer), "restore")
	f.Must(os.Remove(filepath.Join(f.Data, "storage.json")))
	proctest.WantText(t, f.Run(0, "", "rebuild"), "back with their senders: 0\n")
	wantLibrary(next.Peer)
}
