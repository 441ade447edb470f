package main

import (
	"fmt"
	"net/http"
	"slices"
	"testing"
)

// testRestoreOfAReleasedBackup restores a backup and later posts of the released program with the current version. The
// machine is lost after the bot has posted a file, and before the library has it.
func testRestoreOfAReleasedBackup(t *testing.T, old release) {
	f := newBackupFixtureUnder(t, old.instead(), 1, "")
	f.sendAndWait(20)
	f.organize(2)
	member := f.people[1]
	trashed := f.rows(fmt.Sprintf(`SELECT f.id FROM files f JOIN users u ON u.id = user_id WHERE telegram_id = %d`, member.user))[0]
	f.call(member, "DELETE", "/api/files/"+trashed, nil, nil)
	f.backUp()
	saved := f.contents()
	uploader := *f
	uploader.people = []*demoClient{member}
	if status := uploader.upload("a.txt", []byte("text")); status != http.StatusNoContent {
		t.Fatalf("the upload has the status %d", status)
	}
	f.sendAndWait(3)
	post := "messages.sendMedia"
	if old.commit == secondRelease.commit {
		post = "messages.forwardMessages"
	}
	waitHeld := f.holdCall(post, 1, true)
	f.send(2)
	waitHeld()
	f.node.kill()

	f.before = ":"
	wantText(t, f.restoreOnNewMachine(), "restore or delete them: 1\n", "back with their senders: 5\n", `"Recovered": 0`)
	f.serve()
	f.sendAndWait(1)
	f.checkHas(saved)
	want := []string{fmt.Sprint(4, " ", member.user)}
	for size, sent := range f.sent {
		want = append(want, fmt.Sprint(size, " ", sent.person))
	}
	got := f.rows(`SELECT file_size || ' ' || telegram_id FROM files JOIN users u ON u.id = user_id`)
	if slices.Sort(got); !slices.Equal(got, slices.Sorted(slices.Values(want))) {
		t.Errorf("the sizes and owners of the files are %q, want %q", got, want)
	}
}
