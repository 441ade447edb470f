package upgrade_test

import (
	"fmt"
	"net/http"
	"slices"
	"testing"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/demo"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
)

// testRestoreOfAReleasedBackup restores a backup and later posts of the released program with the current version. The
// machine is lost after the bot has posted a file, and before the library has it.
func testRestoreOfAReleasedBackup(t *testing.T, old release) {
	f := proctest.NewBackupFixtureUnder(t, old.instead(t), 1, "")
	f.SendAndWait(20)
	f.Organize(2)
	member := f.People[1]
	trashed := f.Rows(fmt.Sprintf(`SELECT f.id FROM files f JOIN users u ON u.id = user_id WHERE telegram_id = %d`, member.User))[0]
	f.Call(member, "DELETE", "/api/files/"+trashed, nil, nil)
	f.BackUp()
	saved := f.Contents()
	uploader := *f
	uploader.People = []*demo.Client{member}
	if status := uploader.Upload("a.txt", []byte("text")); status != http.StatusNoContent {
		t.Fatalf("the upload has the status %d", status)
	}
	f.SendAndWait(3)
	post := "messages.sendMedia"
	if old == secondRelease {
		post = "messages.forwardMessages"
	}
	waitHeld := f.HoldCall(post, 1, true)
	f.Send(2)
	waitHeld()
	f.Node.Kill()

	f.Before = ":"
	proctest.WantText(t, f.RestoreOnNewMachine(), "restore or delete them: 1\n", "back with their senders: 5\n", `"Recovered": 0`)
	f.Serve()
	f.SendAndWait(1)
	f.CheckHas(saved)
	want := []string{fmt.Sprint(4, " ", member.User)}
	for size, sent := range f.Sent {
		want = append(want, fmt.Sprint(size, " ", sent.Person))
	}
	got := f.Rows(`SELECT file_size || ' ' || telegram_id FROM files JOIN users u ON u.id = user_id`)
	if slices.Sort(got); !slices.Equal(got, slices.Sorted(slices.Values(want))) {
		t.Errorf("the sizes and owners of the files are %q, want %q", got, want)
	}
}
