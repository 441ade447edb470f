package simulated_test

import (
	"database/sql"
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
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/move/homecopy"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

// The former leader has the newest backup and more urgent changes, but knows nothing of what was allowed after its time.
func TestAFormerLeaderEndsNoAccessOfALaterGeneration(t *testing.T) {
	inTwoGenerations(t, func(g *twoGenerations) {
		oldToken, _ := g.logIn(0)
		g.follower.stop()
		g.stop()
		restored := g.thirdMachine()
		g.restoreOn(restored)
		restored.start()
		token, _ := restored.logIn(0)
		restored.call(token, "POST", "/api/auth/app-passwords", map[string]any{"name": "Kodi"}, nil)
		restored.backUpNow(token)
		restored.stop()

		g.withoutInternet(func() { g.start() })
		g.wait(joinTime)
		for range 9 {
			var made struct{ ID int32 }
			g.call(oldToken, "POST", "/api/auth/app-passwords", map[string]any{"name": "Trial"}, &made)
			g.call(oldToken, "DELETE", fmt.Sprint("/api/auth/app-passwords/", made.ID), nil, nil)
		}
		g.backUpNow(oldToken)
		g.wait(time.Minute)
		g.stop()
		home := homecopy.In(g.data)
		newest := home.All()[0].Name
		check.OK(g.t, os.Link(home.Path(newest), filepath.Join(string(homecopy.In(restored.data)), newest)))
		for _, n := range []*simulatedNode{g.simulatedNode, restored} {
			g.restoreOn(n)
			check.Equal(g.t, n.livePasswords(), 1)
		}
	})
}

func TestMakingALibraryCurrentReopensNoAccess(t *testing.T) {
	inTwoGenerations(t, func(g *twoGenerations) {
		token, _ := g.logIn(0)
		g.call(token, "POST", "/api/auth/app-passwords", map[string]any{"name": "Ended"}, nil)
		g.backUpNow(token)
		for _, name := range []string{"Kodi", "Phone"} { // no backup has these
			g.call(token, "POST", "/api/auth/app-passwords", map[string]any{"name": name}, nil)
		}
		g.follower.stop()
		g.stop()
		restored := g.thirdMachine()
		g.restoreOn(restored)
		restored.start()
		token, _ = restored.logIn(0)
		var ended int32
		db := check.Must(sql.Open("sqlite", filepath.Join(restored.data, config.DefaultDatabase)))(g.t)
		g.must(db.QueryRow(`SELECT id FROM app_passwords WHERE revoked_at IS NULL`).Scan(&ended)) // a restore renews it
		g.must(db.Close())
		restored.call(token, "DELETE", fmt.Sprint("/api/auth/app-passwords/", ended), nil, nil)
		restored.backUpNow(token)
		restored.stop()

		g.must(recovery.MakeCurrent(g.t.Context(), &cli.Program{Stdout: io.Discard, Stderr: io.Discard}, g.connectedSettings(), g.log))
		check.Equal(g.t, g.livePasswords(), 2)
	})
}

// One file is in the restored backup. The other is newer, and its post names the shared folder.
func TestARestorePutsNoFileBackIntoASharedFolder(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		n := newRepostingNode(t)
		n.uploadFolder(n.token, n.originals(1000))
		folder := n.bySize(n.token)[1000].Folder
		n.call(n.token, "PUT", fmt.Sprintf("/api/folders/%d/shares", folder),
			map[string]any{"shares": []any{map[string]any{"user_id": nil, "can_add": false}}}, nil)
		key, home, older := n.backUpNow(n.token), homecopy.In(n.data), filepath.Join(t.TempDir(), "older.backup")
		n.must(os.Link(home.Path(home.All()[0].Name), older))
		n.uploadFolder(n.token, n.originals(2000))
		files := n.bySize(n.token)
		check.Equal(t, files[2000].Folder, folder)
		n.call(n.token, "POST", "/api/files/batch-move", map[string]any{"ids": []int32{files[1000].ID, files[2000].ID}, "folder_id": nil}, nil)
		for _, data := range []string{n.data, t.TempDir()} { // only the replaced database knows, or only the channel's newest backup
			n.stop()
			n.data = data
			check.Equal(t, strings.Count(check.Must(n.restoreHere(key, older))(t), "not restored: the earlier place of"), 2)
			n.start()
			token, _ := n.logIn(0)
			files = n.bySize(token)
			check.Equal(t, []any{len(files), files[1000].Folder, files[2000].Folder}, []any{2, int32(0), int32(0)})
			n.backUpNow(token)
		}
	})
}

func (n *simulatedNode) livePasswords() (count int) {
	db := check.Must(sql.Open("sqlite", filepath.Join(n.data, config.DefaultDatabase)))(n.t)
	defer db.Close()
	n.must(db.QueryRow(`SELECT count(*) FROM app_passwords WHERE revoked_at IS NULL`).Scan(&count))
	return count
}

func TestARestoreNamesTheHouseOfALastCopy(t *testing.T) {
	inTwoHouses(t, func(h *twoHouses) {
		key, settings := h.backUpNow(h.token), h.cabin.connectedSettings()
		name := settings.Name()
		h.cabin.stop()
		h.stop()
		h.data = h.t.TempDir()
		report := check.Must(h.restoreHere(key, ""))(h.t)
		proctest.WantText(h.t, report, "at home have: 1.", `"2097153.zip" is kept at home`,
			"its machines run: "+name+". Houses that have it: "+secondHouse+"\n")
	})
}

func TestARestoreWithoutAChannelNamesTheLastCopies(t *testing.T) {
	inTwoHouses(t, func(h *twoHouses) {
		key := h.backUpNow(h.token)
		h.stop()
		check.Must(h.restoreHere(key, ""))(h.t) // it finds that the post is gone
		h.control("DELETE", fmt.Sprint("/channels/", h.info.Channels[0].ID), nil, nil)
		var report strings.Builder
		h.must(recovery.MakeCurrent(h.t.Context(), &cli.Program{Stdout: &report, Stderr: io.Discard}, h.connectedSettings(), h.log))
		proctest.WantText(h.t, report.String(), `"2097153.zip" is kept at home`, "Do not erase an earlier machine")
	})
}
