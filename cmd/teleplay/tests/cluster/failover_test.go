package cluster_test

import (
	"fmt"
	"net/http"
	"net/http/httptrace"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/demo"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/httpcall"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// TestKilledLeaders kills one leader after the other while ten files a second are sent to the bot.
// Each time another node must lead within 10 s. A killed leader that is restarted at once must lead
// again within 5 s. Each file must be saved once and confirmed once.
func TestKilledLeaders(t *testing.T) {
	timed := needs.IdleMachine(t)
	if !proctest.Isolated(t) {
		return
	}
	c := newTestCluster(t, "--bots=3")
	c.recordLeaders()
	kills := 1
	if needs.LongVariant() {
		kills = 20
	}
	sent := c.newUploads()
	stop := sendContinuously(sent, 10)
	defer stop()
	for i := range kills {
		waitAccepted(sent)
		time.Sleep(time.Duration(i) * 37 * time.Millisecond) // pauses of different length, so that the nodes are killed during different steps of an upload
		old, epoch := c.leaseHolder()
		old.node.Kill()
		next, took := c.waitNewLeader(old, epoch)
		t.Logf("%s leads %v after %s was killed", next.name, took, old.name)
		if timed && took > 10*time.Second {
			t.Errorf("no node led for %v after the leader was killed, want at most 10 s", took)
		}
		old.start()
	}
	waitAccepted(sent)
	old, epoch := c.leaseHolder()
	old.node.Kill()
	died := time.Now()
	old.start()
	wait.Until(t, "a node leads", func() bool { _, now := c.leaseHolder(); return now > epoch })
	if next, _ := c.leaseHolder(); timed && (next != old || time.Since(died) > 5*time.Second) {
		t.Errorf("%v after %s was killed and restarted, %v leads; want the restarted node to lead within 5 s, without waiting for the end of its own old lease",
			time.Since(died), old.name, next)
	}
	waitAccepted(sent)
	stop()
	for _, n := range c.nodes {
		n.waitReady()
	}
	sent.CheckSavedOnce()
	t.Logf("%d files were sent to the bot", len(sent.Sent))
	c.checkOneLeader()
}

// TestLeaderFreezesAndStops freezes the leader, and another node must take over. When the old
// leader continues, it must write nothing and close its bot's connection. When a
// leader is asked to stop, another node must lead within 2 s. When Telegram deletes the auth key of
// a leader's bot, the leader must hand over the lead.
func TestLeaderFreezesAndStops(t *testing.T) {
	timed := needs.IdleMachine(t)
	if !proctest.Isolated(t) {
		return
	}
	c := newTestCluster(t, "--bots=3")
	c.recordLeaders()
	sent := c.newUploads()
	stop := sendContinuously(sent, 10)
	defer stop()
	waitAccepted(sent)
	old, epoch := c.leaseHolder()
	old.signal(syscall.SIGSTOP)
	next, took := c.waitNewLeader(old, epoch)
	t.Logf("%s leads %v after %s froze", next.name, took, old.name)
	if timed && took > 10*time.Second {
		t.Errorf("no node led for %v after the leader froze, want at most 10 s", took)
	}
	waitAccepted(sent)
	if !old.receivesUpdates() {
		t.Error("the frozen node has no open connection of its bot to Telegram, want one, because this test checks that the node closes it")
	}
	var writing sync.WaitGroup
	for i := range 50 { // the frozen node reads these requests only when it continues; it must not write to the library itself then, because another node leads
		written := make(chan struct{})
		tell := sync.OnceFunc(func() { close(written) })
		ctx := httptrace.WithClientTrace(t.Context(), &httptrace.ClientTrace{WroteRequest: func(httptrace.WroteRequestInfo) { tell() }})
		writing.Go(func() {
			_ = httpcall.JSON(ctx, http.MethodPost, old.url()+"/api/folders", c.Token, map[string]any{"name": fmt.Sprint("late ", i)}, nil)
		})
		wait.For(t, "a request to the frozen node", written)
	}
	old.signal(syscall.SIGCONT)
	wait.Until(t, "the bot connection of the old leader is closed", func() bool { return !old.receivesUpdates() })
	writing.Wait()
	waitAccepted(sent)

	old, epoch = c.leaseHolder()
	old.signal(syscall.SIGTERM)
	next, took = c.waitNewLeader(old, epoch)
	t.Logf("%s leads %v after %s was asked to stop", next.name, took, old.name)
	if timed && took > 2*time.Second {
		t.Errorf("no node led for %v after the leader was asked to stop, want at most 2 s", took)
	}
	if status := old.node.WaitExit(); status != 0 {
		t.Errorf("the stopped leader ended with exit code %d", status)
	}
	waitAccepted(sent)
	old.start()
	old.waitReady()
	stop()
	sent.CheckSavedOnce()
	c.checkOneLeader()

	old, epoch = c.leaseHolder()
	for _, v := range c.mainBotSessions() {
		if v.Updates && v.Closed == nil {
			if err := c.tg.Control.Do(t.Context(), http.MethodPost, "/keys/duplicate", map[string]any{"auth_key_id": v.Key}, nil); err != nil {
				t.Fatal(err)
			}
		}
	}
	next, took = c.waitNewLeader(old, epoch)
	t.Logf("%s leads %v after Telegram deleted the auth key of the main bot on %s", next.name, took, old.name)
	(&proctest.Fixture{T: t, Telegram: c.tg, Client: c.Client}).SendSynthetic(1, 1000, 0)
}

// maxUnsavedFiles is the number of waiting files at which sendContinuously pauses. A busy machine
// saves fewer files than a test sends, so the bot's replies would come later and later.
const maxUnsavedFiles = 100

// sendContinuously sends this number of files per second to the bot until stop is called. Until
// then, the test must not call SendUpload.
func sendContinuously(u *proctest.Uploads, perSecond int) (stop func()) {
	end, ended := make(chan struct{}), make(chan struct{})
	go func() {
		defer close(ended)
		next := time.NewTicker(time.Second / time.Duration(perSecond))
		defer next.Stop()
		saved, newest := 0, int64(0)
		for {
			var news struct{ Messages []demo.ChatMessage }
			err := u.Control.Do(u.T.Context(), http.MethodGet, u.Telegram.PostsAfter(newest), nil, &news)
			for _, m := range news.Messages {
				saved, newest = saved+1, m.ID
			}
			if err == nil && len(u.Sent)-saved < maxUnsavedFiles {
				_, err = u.TrySendUpload(10_000 + len(u.Sent))
			}
			if err != nil {
				u.T.Error(err)
				return
			}
			select {
			case <-next.C:
			case <-end:
				return
			}
		}
	}()
	return sync.OnceFunc(func() { close(end); <-ended })
}
