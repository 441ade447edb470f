package simulated_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/backup"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// botTexts returns what the bot has written to a person.
func (l *simulatedTelegram) botTexts(person int) string {
	var chat struct{ Messages []struct{ Text string } }
	l.control("GET", strings.TrimSuffix(l.chat(person), "/messages"), nil, &chat)
	var all strings.Builder
	for _, m := range chat.Messages {
		all.WriteString(m.Text + "\n")
	}
	return all.String()
}

// TestRestoreOfAnOutdatedBackup has one example of each thing that people do after a backup.
func TestRestoreOfAnOutdatedBackup(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		const admin, member, longName = 0, 1, "The Lord of the Rings - The Rings of Power (2022) Extended Edition S01E03.mkv"
		l, ctx := newSimulatedLeader(t), t.Context()
		sendAndWait := func(person int, size, document int64) sentMessage {
			defer l.wait(2 * time.Second)
			return l.send(person, size, document)
		}
		sendAndWait(admin, 1, 0)
		again := sendAndWait(admin, 2, 0)
		films, err := l.DB.AddFolder(ctx, l.user(admin), "Films", 0)
		l.must(err)
		l.must(l.DB.SetShares(ctx, films.User, films.ID, []teleplay.Share{{CanAdd: true}}))
		for _, f := range l.files() {
			l.must(l.DB.TrashFile(ctx, f.User, f.ID))
		}
		key := l.backUp()

		_, _, err = l.DB.Restore(ctx, films.User, []int32{l.files()[0].ID}, nil)
		l.must(err)
		sendAndWait(admin, 2, again.Media.Document)
		l.control("DELETE", fmt.Sprint(l.chat(member), "/", sendAndWait(member, 3, 0).ID), nil, nil)
		series, err := l.DB.AddFolder(ctx, l.user(member), "Series", films.ID)
		l.must(err)
		l.must(l.upload(member, series.ID, longName, 4))
		for size := range int64(6) {
			l.send(member, 10+size, 0)
		}
		l.wait(3 * time.Minute) // now the leader deletes posts
		for _, f := range l.files()[4:] {
			l.must(l.DB.PurgeFile(ctx, f.User, f.ID))
		}
		l.wait(time.Second)
		l.must(l.DB.ChangesSaved(ctx, 1_000_000)) // so the leader ends without a last backup, as in a crash
		l.stop()
		l.send(2, 5, 0)
		chat := l.botTexts(member)

		proctest.WantText(t, l.restoreOnNewMachine(key), "stay until their owners restore or delete them: 1\n", `"Recovered": 0`)
		l.wait(2 * time.Second)
		describe := func() (list []string) {
			for _, f := range l.files() {
				owner := slices.IndexFunc(l.info.Users, func(u struct{ ID int64 }) bool { return u.ID == f.owner })
				list = append(list, fmt.Sprintf("size %d, person %d, trashed %v, in Series %v", f.Size, owner, f.trashed, f.Folder == series.ID))
			}
			return list
		}
		want := []string{
			"size 1, person 0, trashed true, in Series false", "size 2, person 0, trashed false, in Series false",
			"size 3, person 1, trashed false, in Series false",
			"size 4, person 0, trashed false, in Series true", "size 5, person 2, trashed false, in Series false",
		}
		for _, d := range []time.Duration{0, 3 * simulatedTrashLife} {
			if l.wait(d); !slices.Equal(describe(), want) {
				t.Fatalf("%v after the restore the files are %q, want %q", d, describe(), want)
			}
		}
		if f, err := l.DB.File(ctx, l.user(member), l.files()[3].ID); err != nil || f.Name != longName {
			t.Errorf("the member sees the upload as %q (%v), want %q", f.Name, err, longName)
		}
		if now := l.botTexts(member); now != chat || strings.Count(l.botTexts(admin), "from an earlier state") != 1 {
			t.Errorf("the bot has written %q to the member, want nothing, and %q to the administrator, want one notice",
				strings.TrimPrefix(now, chat), l.botTexts(admin))
		}
	})
}

// TestFileWithServerErrors: Telegram fails for one file, and carries out one of the failed requests.
func TestFileWithServerErrors(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		l := newSimulatedLeader(t)
		fail := map[string]any{"error": map[string]any{"code": 500, "message": "INTERNAL"}}
		l.control("POST", "/faults", map[string]any{"method": "messages.sendMedia", "count": 2, "do": fail}, nil)
		l.send(0, 1, 0)
		l.wait(2 * time.Second)
		l.control("POST", "/faults", map[string]any{"method": "messages.sendMedia", "count": 1, "executed": true, "do": fail}, nil)
		l.send(1, 2, 0)
		l.wait(2 * time.Second)
		if files := l.files(); len(files) != 1 || files[0].Size != 2 {
			t.Fatalf("after 4 s the library has %+v, want only the second file", files)
		}
		l.stop()
		l.start()
		l.wait(15 * time.Second)
		if files := l.files(); len(files) != 2 || files[0].Size != 1 || files[0].Message != 1 {
			t.Fatalf("the library has %+v, want also the first file, with the first post", files)
		}
		proctest.WantText(t, l.botTexts(0), "Not saved yet: Telegram reports an error", "Saved\n")
	})
}

// TestPostponedFileSurvivesARestore: the bot has answered an earlier file and stored a later one.
func TestPostponedFileSurvivesARestore(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		l := newSimulatedLeader(t)
		first := l.send(1, 1, 0)
		l.wait(2 * time.Second)
		key := l.backUp()
		l.control("POST", "/faults",
			map[string]any{"method": "messages.sendMedia", "count": 3, "do": map[string]any{"error": map[string]any{"code": 500, "message": "INTERNAL"}}}, nil)
		l.send(1, 1, first.Media.Document)
		l.send(1, 2, 0)
		l.send(1, 3, 0)
		l.wait(9 * time.Second)
		proctest.WantText(t, l.restoreOnNewMachine(key), "no longer has: 0\n")
		if l.wait(2 * time.Second); len(l.files()) != 3 {
			t.Errorf("the library has %+v, want three files", l.files())
		}
	})
}

// TestKeyChangeWithOneEditASecond: the backups are too old to be deleted, and Telegram limits the edits that replace them.
func TestKeyChangeWithOneEditASecond(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		l := newSimulatedLeader(t)
		for range 5 {
			l.backUp()
		}
		l.stop()
		l.control("PUT", "/clock", map[string]any{"skew": "49h"}, nil)
		l.start()
		l.control("PATCH", "/limits", map[string]any{"send": map[string]any{"chat": 1}}, nil)
		l.must(l.Current().Backups.ChangeKey(t.Context(), backup.NewKey(l.info.Channels[0].Peer)))
		l.wait(20 * time.Second)
		if state, err := l.DB.BackupState(t.Context()); err != nil || state.ChangingKey {
			t.Errorf("after 20 s the change is not complete: %+v, %v", l.Current().Backups.Status(), err)
		}
	})
}

// TestAnsweredDuplicateIsNotStored: a file is sent again, which leaves no post, and is then deleted for good.
func TestAnsweredDuplicateIsNotStored(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		l := newSimulatedLeader(t)
		first := l.send(0, 1, 0)
		l.wait(2 * time.Second)
		key := l.backUp()
		l.send(0, 1, first.Media.Document)
		l.wait(4 * time.Minute) // now the leader deletes posts
		l.must(l.DB.PurgeFile(t.Context(), l.user(0), l.files()[0].ID))
		l.wait(time.Second)
		l.restoreOnNewMachine(key)
		if l.wait(2 * time.Second); len(l.files()) != 1 || l.files()[0].Message != 1 {
			t.Errorf("the library has %+v, want only the file of the backup, with its deleted post", l.files())
		}
	})
}
