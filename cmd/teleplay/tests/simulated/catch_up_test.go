package simulated_test

import (
	"database/sql"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/cli"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/recovery"
	"github.com/teleplay/teleplay/internal/backup"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/move/homecopy"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

// forkedLibrary is a single node with a file, an app password and a backup. Its data directory changes.
type forkedLibrary struct {
	*simulatedNode
	key backup.Key
}

func inForkedLibrary(t *testing.T, test func(*forkedLibrary)) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		f := &forkedLibrary{simulatedNode: newSimulatedNode(t)}
		f.catchesUp = true
		token, _ := f.logIn(0)
		f.send(0, 1000, 0)
		f.wait(joinTime)
		f.call(token, "POST", "/api/auth/app-passwords", map[string]any{"name": "Kodi"}, nil)
		f.key = f.backUpNow(token)
		f.stop()
		test(f)
	})
}

// restoreElsewhere returns the data directory of a restored library.
func (f *forkedLibrary) restoreElsewhere() string {
	defer func(data string) { f.data = data }(f.data)
	f.data = f.t.TempDir()
	check.Must(f.restoreHere(f.key, ""))(f.t)
	return f.data
}

// liveOn runs the node, which ends the password, and gets a new file and a last copy. Then it makes a backup.
func (f *forkedLibrary) liveOn() {
	f.start()
	token, _ := f.logIn(0)
	f.call(token, "DELETE", fmt.Sprint("/api/auth/app-passwords/", f.livePasswordID()), nil, nil)
	f.send(0, 2000, 0)
	f.send(0, 3000, 0)
	f.wait(joinTime)
	kept := f.files(token)[3000].ID
	f.call(token, "POST", "/api/keeps", map[string]any{"file_id": kept}, nil)
	f.wait(joinTime)
	f.backUpNow(token)
	f.stop()
	f.control("DELETE", fmt.Sprint(proctest.ChannelPosts, "/", f.number(`SELECT channel_message_id FROM files WHERE id = $1`, kept)), nil, nil)
}

func (f *forkedLibrary) livePasswordID() int {
	return f.number(`SELECT id FROM app_passwords WHERE revoked_at IS NULL`)
}

// catchUp does what teleplay serve does.
func (f *forkedLibrary) catchUp() {
	f.t.Helper()
	f.catchUpAfter(f.tryStart(5 * time.Second))
}

// wantCurrent starts the node, and checks that it has the changes of liveOn.
func (f *forkedLibrary) wantCurrent() (token string) {
	f.t.Helper()
	f.must(f.tryStart(2 * time.Minute))
	token, _ = f.logIn(0)
	files := f.files(token)
	check.Equal(f.t, []any{f.livePasswords(), len(files), files[2000].ID != 0, files[3000].ID != 0}, []any{0, 3, true, true})
	return token
}

func TestARestoreThatStartsLateCatchesUp(t *testing.T) {
	inForkedLibrary(t, func(f *forkedLibrary) {
		laptop := f.restoreElsewhere()
		f.liveOn()
		f.data = laptop
		f.withoutInternet(func() { f.must(f.tryStart(time.Minute)) })
		f.stop()
		f.catchUp()
		f.wantCurrent()
		proctest.WantText(f.t, f.botTexts(0), "has caught up")
	})
}

func TestARestoreThatStartsLateGetsFilesThatNoBackupHas(t *testing.T) {
	inForkedLibrary(t, func(f *forkedLibrary) {
		next := f.restoreElsewhere()
		f.start()
		f.send(0, 2000, 0)
		f.wait(5 * time.Second)
		f.stop()
		f.data = next
		f.catchUp()
		f.must(f.tryStart(time.Minute))
		token, _ := f.logIn(0)
		check.Equal(f.t, len(f.files(token)), 2)
	})
}

func TestACopyWithAnEarlierKeySuspendsAccess(t *testing.T) {
	inForkedLibrary(t, func(f *forkedLibrary) {
		copied := f.t.TempDir()
		f.must(os.CopyFS(copied, os.DirFS(f.data)))
		f.start()
		token, _ := f.logIn(0)
		f.send(0, 2000, 0)
		next := backup.NewKey(f.key.Channel)
		f.call(token, "PUT", proctest.BackupPath+"/key", map[string]any{"recovery_key": next.String()}, nil)
		f.wait(5 * time.Minute)
		f.stop()
		f.data = copied
		f.catchUp()
		f.must(f.tryStart(time.Minute))
		token, _ = f.logIn(0)
		check.Equal(f.t, []int{len(f.files(token)), f.livePasswords()}, []int{2, 0})
		proctest.WantText(f.t, f.botTexts(0), "app passwords are off", "run teleplay restore with the newest key")
		f.stop()
		check.Must(f.restoreHere(next, ""))(f.t)
		check.Equal(f.t, f.livePasswords(), 1)
	})
}

func TestARestoreOfAnOlderBackupKeepsANewerLastCopy(t *testing.T) {
	inForkedLibrary(t, func(f *forkedLibrary) {
		older := f.newestHomeBackup()
		f.liveOn()
		f.data = f.t.TempDir()
		proctest.WantText(f.t, check.Must(f.restoreHere(f.key, older))(f.t), `"3000.zip" is kept at home`)
		f.wantCurrent()
	})
}

func TestAnOldLeaderWithARevokedTokenLearnsOfTheRestore(t *testing.T) {
	inForkedLibrary(t, func(f *forkedLibrary) {
		old, main, helper := f.data, f.info.Bots[0], &f.info.Bots[0]
		f.data = f.restoreElsewhere()
		f.must(f.tryStart(time.Minute))
		f.stop()
		f.control("POST", "/bots", map[string]any{"username": "helper_bot", "dc": 2, "channel_role": "none"}, helper)
		f.setRights(f.info.Channels[0].ID, helper.ID, "admin")
		f.control("PATCH", fmt.Sprint("/bots/", main.ID), map[string]any{"revoked": true}, nil)
		f.data = old
		if err := f.tryStart(2*time.Minute, "TELEGRAM_BOT_TOKEN="+main.Token, helpersSetting+"="+helper.Token); !errors.Is(err, backup.ErrSuperseded) {
			f.t.Errorf("the old leader ends with %v", err)
		}
	})
}

func TestARestoreOfAnOlderBackupHasNothingToCatchUpWith(t *testing.T) {
	inForkedLibrary(t, func(f *forkedLibrary) {
		older := f.newestHomeBackup()
		f.liveOn()
		check.Must(f.restoreHere(f.key, older))(f.t)
		f.wantCurrent()
	})
}

func TestAnOutdatedCopyCatchesUpAndDeposesNobody(t *testing.T) {
	inForkedLibrary(t, func(f *forkedLibrary) {
		original, copied := f.data, f.t.TempDir()
		f.must(os.CopyFS(copied, os.DirFS(original)))
		f.liveOn()
		f.data = copied
		f.catchUp()
		token := f.wantCurrent()
		_, status := f.request(token, "GET", "/api/admin/status", nil)
		proctest.WantText(f.t, string(status), "is from the other database")
		f.stop()

		f.data = original
		_, status = f.request(f.wantCurrent(), "GET", "/api/admin/status", nil)
		proctest.WantText(f.t, string(status), "is from the database of the node")
		f.stop()

		f.data = copied
		f.backUpNow(f.wantCurrent())
		f.stop()
		f.data = f.restoreElsewhere()
		f.wantCurrent()
	})
}

func (f *forkedLibrary) makeCurrent() string {
	var report strings.Builder
	f.must(recovery.MakeCurrent(f.t.Context(), &cli.Program{Stdout: &report, Stderr: io.Discard}, f.connectedSettings(), f.log))
	return report.String()
}

func TestUndoingATrialKeepsItsLastCopies(t *testing.T) {
	inForkedLibrary(t, func(f *forkedLibrary) {
		nas := f.data
		f.data = f.restoreElsewhere()
		f.liveOn()
		f.data = nas
		report := f.makeCurrent()
		proctest.WantText(f.t, report, `"3000.zip" is kept at home`, "has made its last backup on")
		check.Equal(f.t, strings.Contains(report, "since the backup are lost"), false)
		f.wantCurrent()
	})
}

func TestUndoingATrialSaysThatItHasReadNoBackup(t *testing.T) {
	inForkedLibrary(t, func(f *forkedLibrary) {
		nas := f.data
		f.data = f.restoreElsewhere()
		f.must(f.tryStart(5 * time.Second))
		f.crash()
		f.data = nas
		proctest.WantText(f.t, f.makeCurrent(), "no backup that this recovery key opens")
	})
}

func (f *forkedLibrary) newestHomeBackup() string {
	home, path := homecopy.In(f.data), filepath.Join(f.t.TempDir(), "older.backup")
	f.must(os.Link(home.Path(home.All()[0].Name), path))
	return path
}

func (f *forkedLibrary) number(query string, args ...any) (n int) {
	db := check.Must(sql.Open("sqlite", filepath.Join(f.data, config.DefaultDatabase)))(f.t)
	defer db.Close()
	f.must(db.QueryRow(query, args...).Scan(&n))
	return n
}

func (f *forkedLibrary) files(token string) map[int64]repostedFile {
	return (&repostingNode{simulatedNode: f.simulatedNode}).bySize(token)
}
