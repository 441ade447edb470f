package simulated_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/teleplay"
)

func (l *simulatedTelegram) setStorage(setting string, value any) {
	l.control("PATCH", fmt.Sprint("/channels/", l.info.Channels[0].ID), map[string]any{setting: value}, nil)
}

func TestTheBotStoresNothingInAnUnsafeChannel(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		n := newSimulatedNode(t)
		token, _ := n.logIn(0)
		n.send(0, 10, 0)
		for _, c := range [][4]string{{"username", "films", "public_channel", "is public"}, {"auto_delete", "24h", "auto_delete", "has Auto-Delete"}} {
			n.wait(time.Minute)
			n.setStorage(c[0], c[1])
			n.send(0, 20, 0)
			n.wait(5 * time.Second)
			proctest.WantText(t, n.botTexts(0), "Not saved. The storage channel "+c[3])
			n.wantAlarmKinds(token, c[2])
			var list struct{ Files []struct{ ID int32 } }
			n.call(token, "GET", "/api/files", nil, &list)
			n.call(token, "GET", fmt.Sprint("/api/stream/", list.Files[0].ID), nil, nil)
			n.setStorage(c[0], nil)
			n.wait(20 * time.Second)
			n.wantAlarmKinds(token, "")
		}
		n.send(0, 30, 0)
		n.wait(5 * time.Second)
		n.wantPostedSizes(n.info.Channels[0].ID, 10, 30)
	})
}

func TestUploadsAndBackupsInAnUnsafeChannel(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		l := newSimulatedLeader(t)
		l.must(l.upload(0, 0, "first.zip", 5))
		l.wait(time.Second)
		l.setStorage("username", "films")
		if e, ok := errors.AsType[*teleplay.Error](l.upload(0, 0, "refused.zip", 6)); !ok || e.Code != "unsafe_channel" {
			t.Errorf("an upload to a public channel gave %v", e)
		}
		l.Current().Backups.CopyNow()
		if l.wait(time.Minute); !strings.Contains(l.Current().Backups.Status().Cause, "is public") {
			t.Errorf("the backup to a public channel has the status %+v", l.Current().Backups.Status())
		}
		l.setStorage("username", nil)
		l.must(l.upload(0, 0, "mended.zip", 7))
		l.backUp()
		l.wait(2 * time.Minute)
		l.breakMethod(l.info.Channels[0].Peer, "channels.getChannels", 500, "INTERNAL")
		l.must(l.upload(0, 0, "unknown.zip", 8))
		l.wantPostedSizes(l.info.Channels[0].ID, 5, 7, 8)
	})
}

// The bot cannot read the channel's period, so only the post says that it will expire.
func TestAFileWhosePostExpiresStaysAtHome(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		n := newSimulatedNode(t)
		n.logIn(0)
		n.send(0, 10, 0)
		n.wait(5 * time.Second)
		n.breakMethod(n.info.Channels[0].Peer, "channels.getFullChannel", 420, "FLOOD_WAIT_3600")
		n.setStorage("auto_delete", "10m")
		n.send(0, 20, 0)
		n.wait(12 * time.Minute)
		token, _ := n.logIn(0)
		var list struct{ Files []struct{ ID int32 } }
		n.call(token, "GET", "/api/files", nil, &list)
		n.wantPostedSizes(n.info.Channels[0].ID, 10)
		if kept, _ := n.chunkFiles(); len(kept) != 1 || len(list.Files) != 2 {
			t.Fatalf("the node keeps the chunks %v of %d files, want one of two", kept, len(list.Files))
		}
		for _, f := range list.Files {
			n.call(token, "GET", fmt.Sprint("/api/stream/", f.ID), nil, nil)
		}
	})
}
