package main

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/backup"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

type createdChannel struct {
	ID   int64
	Peer int64 `json:"peer_id"`
}

// makeNextChannel makes a channel in which a bot is an administrator.
func makeNextChannel(control func(method, path string, in, out any), bot int64) (c createdChannel) {
	control("POST", "/channels", map[string]any{"title": "Second home"}, &c)
	control("PUT", fmt.Sprintf("/channels/%d/members/%d", c.ID, bot), map[string]any{"role": "admin"}, nil)
	return c
}

// TestRestoreFollowsAMove: the key leads to the old channel, which still has its outdated backups.
func TestRestoreFollowsAMove(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		l := newSimulatedLeader(t)
		l.must(l.upload(0, 0, "in the backup.zip", 1))
		key := l.backUp()
		l.must(l.upload(1, 0, "after the backup.zip", 2))
		next := makeNextChannel(l.control, l.info.Bots[0].ID)
		l.must(l.SwitchChannel(t.Context(), next.Peer))
		l.LeaderTasks = l.Current()
		l.wait(30 * time.Second)
		l.must(l.upload(2, 0, "after the move.zip", 3))
		describe := func() []string {
			return (&backupFixture{fixture: &fixture{t: t, data: l.data}}).rows(`SELECT concat_ws(' ', file_name, channel_message_id, channel, message, missing_at)
				FROM files LEFT JOIN post_addresses ON number = channel_message_id ORDER BY 1`)
		}
		want := describe()
		restore := func(wantSwitch bool) {
			t.Helper()
			report := l.restoreOnNewMachine(key)
			if got := describe(); !slices.Equal(got, want) || strings.Contains(report, "channel is now") != wantSwitch {
				t.Fatalf("the files are %q, want %q; the report is: %s", got, want, report)
			}
		}
		l.backUp()
		state, err := l.DB.BackupState(t.Context())
		l.must(err)
		for _, post := range state.Copies {
			l.control("DELETE", fmt.Sprintf("/channels/%d/messages/%d", next.ID, post), nil, nil)
		}
		restore(true)
		l.backUp()
		restore(false)

		l.must(l.Backups.ChangeKey(t.Context(), backup.NewKey(key.Channel)))
		l.wait(3 * time.Minute)
		state, err = l.DB.BackupState(t.Context())
		if s := l.Backups.Status(); err != nil || state.ChangingKey || !s.Alone || !s.OtherLibrary.IsZero() {
			t.Errorf("after a change of the key the status is %+v (%v)", s, err)
		}
		l.stop()
		if report, err := l.tryRestore(key); !errors.Is(err, errNoBackup) {
			t.Errorf("the old key restores the outdated backup of the old channel (%v): %s", err, report)
		}
	})
}

// TestRestoreWithoutTheChannel has only a file that was copied from a node.
func TestRestoreWithoutTheChannel(t *testing.T) {
	t.Parallel()
	f := newBackupFixture(t, 1, "")
	f.sendAndWait(3)
	f.backUp()
	f.node.kill()
	saved := f.contents()
	files, _ := filepath.Glob(filepath.Join(f.data, "backups", "*.backup"))
	content, err := os.ReadFile(files[0])
	f.must(err)
	newMachine := func() {
		f.data = t.TempDir()
		f.must(os.Mkdir(filepath.Join(f.data, "backups"), 0o700))
		f.must(os.WriteFile(filepath.Join(f.data, "backups", "copied.backup"), content, 0o600))
		f.must(os.WriteFile(filepath.Join(f.data, "backups", "cut.backup"), content[:len(content)-1], 0o600))
	}
	wantLibrary := func(channel int64) {
		t.Helper()
		f.checkHas(saved)
		if s, _, _ := config.Read(f.machine(), "."); int64(s.Channel) != f.tg.ChannelID || s.Storage().Current() != channel {
			t.Fatalf("the node has the channels %+v, want %d as the last", s.Storage(), channel)
		}
	}
	next := makeNextChannel(f.inTelegram, f.people[0].bot)
	newMachine()
	f.must(config.Save(filepath.Join(f.data, config.SavedFile), map[string]string{"TELEGRAM_STORAGE_CHANNEL_ID": fmt.Sprint(next.Peer)}))
	wantText(t, f.run(2, f.key+"\n", "restore"), "the recovery key is for the channel")

	f.replaceBot()
	f.inTelegram("DELETE", "/channels/1700000001", nil, nil)
	f.data = t.TempDir()
	wantText(t, f.run(0, f.key+"\n"+f.botToken+"\n", "restore", files[0]), "move the library there", "press Start in @new")
	if wantLibrary(f.tg.ChannelID); len(f.rows(`SELECT id FROM files WHERE missing_at IS NOT NULL`)) > 0 {
		t.Error("the restore has marked files as missing")
	}

	newMachine()
	s := startSetup(t, f.machine())
	s.answer(fmt.Sprintf("%d\n%s\n%s", f.tg.APIID, f.tg.APIHash, f.botToken), "Waiting for the bot to be added")
	next = makeNextChannel(f.inTelegram, f.people[0].bot)
	s.want("Type 1 for: Second home")
	s.answer("1", "This machine has backups")
	s.answer(f.key+"\n-\n\n", "cut.backup is damaged")
	s.answer("\ny", "/auth#k=")
	waitNode(t, s.process, f.port)
	wantLibrary(next.Peer)
	f.sendAndWait(1)
	f.backUp()
	s.kill()

	if !needs.LongVariant() { // each command must log the bot in again
		return
	}
	saved, f.data = f.contents(), t.TempDir()
	f.run(0, fmt.Sprintf("%s\n%d\n%s\n%s\n%d\n", f.key, f.tg.APIID, f.tg.APIHash, f.botToken, next.Peer), "restore")
	f.must(os.Remove(filepath.Join(f.data, "storage.json")))
	wantText(t, f.run(0, "", "rebuild"), "back with their senders: 0\n")
	wantLibrary(next.Peer)
}
