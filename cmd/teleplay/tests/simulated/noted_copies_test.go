package simulated_test

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/backup"
	"github.com/teleplay/teleplay/internal/cluster/machines"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

// restoreOnNewMachine backs up, calls between, restores, and returns a new token of the administrator.
func (n *simulatedNode) restoreOnNewMachine(token string, between func()) string {
	var status struct {
		Key  string `json:"recovery_key"`
		Busy bool
	}
	for n.call(token, "POST", proctest.BackupPath, nil, &status); status.Busy; n.call(token, "GET", proctest.BackupPath, nil, &status) {
		n.wait(100 * time.Millisecond)
	}
	between()
	n.stop()
	n.data = n.t.TempDir()
	check.Must(n.restoreHere(check.Must(backup.ParseKey(status.Key))(n.t), ""))(n.t)
	n.start()
	token, _ = n.logIn(0)
	return token
}

func (n *simulatedNode) wantInKeeps(token string, texts ...string) {
	n.t.Helper()
	_, list := n.request(token, "GET", "/api/keeps", nil)
	proctest.WantText(n.t, string(list), texts...)
}

func TestARestoredLeaderKnowsTheLastCopiesOfAnotherHouse(t *testing.T) {
	inTwoHouses(t, func(h *twoHouses) {
		h.token = h.restoreOnNewMachine(h.token, h.cabin.stop)
		h.wantInKeeps(h.token, `"last_copies":1`, "have their last copy at home: 1.")
		var list struct{ Machines []machines.Machine }
		h.call(h.token, "GET", "/api/admin/machines", nil, &list)
		check.Equal(h.t, []any{len(list.Machines), machines.Sites(list.Machines)}, []any{3, []string{secondHouse, firstHouse}})
		h.cabin.start()
		h.wantKept(0, lostChunks+1)
		h.wantLostFilePlays()
	})
}

func TestALastCopyStaysMarkedWhileItsHouseIsOff(t *testing.T) {
	inTwoHouses(t, func(h *twoHouses) {
		h.token = h.restoreOnNewMachine(h.token, h.cabin.stop) // it finds that the post is gone
		_, file := h.request(h.token, "GET", fmt.Sprint("/api/files/", h.lost), nil)
		proctest.WantText(h.t, string(file), `"where":"gone","unplayable":true,"last_copy":true`)
	})
}

func TestAKeepPromisesNothingWhileItsHouseIsOff(t *testing.T) {
	inTwoHouses(t, func(h *twoHouses) {
		h.cabin.stop()
		h.wait(time.Minute)
		h.request(h.token, "GET", fmt.Sprint("/api/stream/", h.lost), nil) // it finds that the post is gone
		h.wait(time.Minute)
		h.call(h.token, "POST", "/api/keeps", map[string]any{"file_id": h.lost}, nil)
		h.wait(5 * time.Minute)
		_, list := h.request(h.token, "GET", "/api/keeps", nil)
		proctest.WantText(h.t, string(list), "which does not answer", "have their last copy at home: 1.")
		if bytes.Contains(list, []byte("download that part")) || bytes.Contains(list, []byte("cannot be kept")) {
			h.t.Errorf("got the keeps %s", list)
		}
	})
}

func TestAKeepWarnsOfACopyThatIsNewerThanTheBackup(t *testing.T) {
	inTwoHouses(t, func(h *twoHouses) {
		h.cabin.stop()
		h.send(0, 77, 0)
		h.wait(joinTime)
		var later struct{ Files []struct{ ID int32 } }
		h.call(h.token, "GET", "/api/files?min_size=77&max_size=77", nil, &later)
		var keep struct{ ID int32 }
		h.call(h.token, "POST", "/api/keeps", map[string]any{"file_id": later.Files[0].ID, "site": secondHouse}, &keep)
		h.token = h.restoreOnNewMachine(h.token, func() {
			h.cabin.start()
			h.wantKept(0, lostChunks+2)
			h.cabin.stop()
			h.control("DELETE", proctest.ChannelPosts+"/3", nil, nil)
		})
		h.wantInKeeps(h.token, "may have their last copy on a machine that has not answered yet: 1.")
		h.call(h.token, "DELETE", fmt.Sprint("/api/keeps/", keep.ID), nil, nil)
		h.cabin.start()
		h.wantKept(1, lostChunks+2) // the owner has got a keep for all houses
		h.wantInKeeps(h.token, `"name":"77"`)
	})
}

func TestADiskThatIsNotMountedRaisesAnAlarm(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		n := newSimulatedNode(t)
		token, _ := n.logIn(0)
		n.send(0, lostSize, 0)
		n.wait(5 * time.Second)
		var all struct{ Files []struct{ ID int32 } }
		n.call(token, "GET", "/api/files", nil, &all)
		n.call(token, "POST", "/api/keeps", map[string]any{"file_id": all.Files[0].ID}, nil)
		n.wait(10 * time.Second)
		n.control("DELETE", proctest.ChannelPosts+"/1", nil, nil)
		mountPoint, disk := filepath.Join(n.data, "cache"), filepath.Join(t.TempDir(), "disk")
		restart := func(from, to, alarms string) {
			t.Helper()
			n.stop()
			n.must(os.RemoveAll(to))
			n.must(os.Rename(from, to))
			n.start()
			n.wait(joinTime)
			n.wantAlarmKinds(token, alarms)
			n.wantInKeeps(token, `"last_copies":1`)
		}
		restart(mountPoint, disk, "cache_lost")
		restart(disk, mountPoint, "")
		restart(mountPoint, disk, "cache_lost")

		r := n.removeSecondNode(token, 0)
		check.Equal(t, []any{r.State, r.Names}, []any{machines.WouldLose, []string{"2097153.zip"}})
		check.Equal(t, n.removeSecondNode(token, 1).State, machines.Done)
		n.wantAlarmKinds(token, "")
		n.wantInKeeps(token, "cannot be kept: 1.")
	})
}
