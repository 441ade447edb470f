package simulated_test

import (
	"bytes"
	"database/sql"
	"fmt"
	"path/filepath"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/cluster/machines"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

// removeSecondNode waits for the end of the removal.
func (n *simulatedNode) removeSecondNode(token string, mayLose int32) machines.Removal {
	n.t.Helper()
	var list struct {
		Machines []machines.Machine
		Removal  machines.Removal
	}
	n.call(token, "GET", "/api/admin/machines", nil, &list)
	n.call(token, "POST", "/api/admin/nodes/"+list.Machines[1].ID+"/remove", machines.Consent{MayLose: mayLose, Silent: mayLose > 0}, nil)
	n.wait(joinTime)
	n.call(token, "GET", "/api/admin/machines", nil, &list)
	return list.Removal
}

// twoHouses has two files that only the second house keeps. Telegram has lost the larger one, and nobody has noticed that.
type twoHouses struct {
	*simulatedNode
	cabin *simulatedNode
	token string
	lost  int32
}

const lostSize, lostChunks = 2<<20 + 1, 3

func inTwoHouses(t *testing.T, test func(*twoHouses)) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		h := &twoHouses{simulatedNode: newSimulatedNode(t)}
		h.cabin = h.addFollower("SITE="+secondHouse, "NODE_URL=http://192.168.7.2:8000")
		h.token, _ = h.logIn(0)
		h.send(0, lostSize, 0)
		h.send(0, 5, 0)
		h.wait(joinTime)
		var all struct{ Files []struct{ ID int32 } }
		h.call(h.token, "GET", "/api/files", nil, &all)
		for _, f := range all.Files {
			h.call(h.token, "POST", "/api/keeps", map[string]any{"file_id": f.ID, "site": secondHouse}, nil)
		}
		h.call(h.token, "GET", "/api/files?min_size=100", nil, &all)
		h.lost = all.Files[0].ID
		h.wantKept(0, lostChunks+1)
		h.control("DELETE", proctest.ChannelPosts+"/1", nil, nil)
		h.control("POST", "/references/expire", struct{}{}, nil)
		test(h)
	})
}

func (h *twoHouses) wantKept(first, second int) {
	h.t.Helper()
	h.wait(joinTime)
	a, _ := h.chunkFiles()
	b, _ := h.cabin.chunkFiles()
	check.Equal(h.t, []int{len(a), len(b)}, []int{first, second})
}

func (h *twoHouses) wantLostFilePlays() {
	h.t.Helper()
	if status, body := h.request(h.token, "GET", fmt.Sprint("/api/stream/", h.lost), nil); !bytes.Equal(body, contentOfSize(lostSize)) {
		h.t.Errorf("the last copy plays with the status %d and %d bytes", status, len(body))
	}
}

func (h *twoHouses) wantOnlyTheLeader() {
	h.t.Helper()
	h.wait(time.Minute)
	_, status := h.request(h.token, "GET", "/api/admin/status", nil)
	proctest.WantText(h.t, string(status), `"here":1`, `"known":1`, `"missing":[]`, `"alarms":[]`)
}

func TestRemovalBringsOnlyLastCopiesToOtherNodes(t *testing.T) {
	inTwoHouses(t, func(h *twoHouses) {
		check.Equal(h.t, h.removeSecondNode(h.token, 0).State, machines.Done)
		h.wantOnlyTheLeader()
		h.cabin.stop()
		check.Error(h.t, h.cabin.tryStart(time.Second), teleplay.ErrConflict, "removed")
		h.stop()
		h.start()
		h.wantOnlyTheLeader()
		h.wantKept(lostChunks, lostChunks+1)
		h.wantLostFilePlays()
	})
}

func TestRemovalOfANodeThatIsOffNamesWhatWouldBeLost(t *testing.T) {
	inTwoHouses(t, func(h *twoHouses) {
		h.cabin.crash()
		h.wait(11 * time.Minute) // gossip forgets it
		r := h.removeSecondNode(h.token, 0)
		check.Equal(h.t, []any{r.State, r.Lost, r.Names}, []any{machines.WouldLose, 1, []string{"2097153.zip"}})
		check.Equal(h.t, h.removeSecondNode(h.token, 1).State, machines.Done)
		h.wantOnlyTheLeader()

		h.must(h.cabin.tryStart(time.Minute)) // it hears of its removal, and stops
		h.cabin.stop()
		check.Error(h.t, h.cabin.tryStart(time.Second), teleplay.ErrConflict, "removed")
		kept, _ := h.cabin.chunkFiles()
		check.Equal(h.t, len(kept), lostChunks+1)
	})
}

func TestAHouseKeepsWhatOnlyTheOtherStillHas(t *testing.T) {
	inTwoHouses(t, func(h *twoHouses) {
		h.call(h.token, "POST", "/api/keeps", map[string]any{"file_id": h.lost}, nil)
		h.wantKept(lostChunks, lostChunks+1)
		h.cabin.stop()
		h.wantLostFilePlays()
	})
}

func TestBotLinksLeadToTheHouseOfTheLastLogin(t *testing.T) {
	inTwoHouses(t, func(h *twoHouses) {
		for _, c := range []struct {
			at   *simulatedNode
			want string
		}{{h.cabin, "http://192.168.7.2:8000/auth#k="}, {h.simulatedNode, "http://" + simulatedAddress + "/auth#k="}} {
			c.at.logIn(0)
			proctest.WantText(h.t, h.loginLink(0), c.want)
		}
		db := check.Must(sql.Open("sqlite", filepath.Join(h.data, config.DefaultDatabase)))(h.t)
		defer db.Close()
		var site string
		h.must(db.QueryRow(`SELECT max(login_site) FROM users`).Scan(&site))
		check.Equal(h.t, site, firstHouse) // also for a later leader in the other house
	})
}
