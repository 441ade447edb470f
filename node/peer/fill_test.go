package peer_test

import (
	"bufio"
	"context"
	"crypto/tls"
	"net/http"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/valyala/fasthttp/fasthttputil"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/node/peer"
)

// TestFillsTakeNoPlaceOfViewers: 32 requests with the urgency Fill wait for minutes, and a viewer's
// request is still answered. A further fill is refused.
func TestFillsTakeNoPlaceOfViewers(t *testing.T) {
	needs.RaceDetector(t)
	withFakeClock(t, func(t *testing.T) {
		_, a, b := twoNodes(t)
		fill := func(ch *teleplay.Chunk) error {
			return a.Fetch(t.Context(), "bravo", teleplay.Want{ID: ch.ID, Size: len(ch.Bytes), Urgency: teleplay.Fill}, newSink(t, ch), nil)
		}
		var all sync.WaitGroup
		for i := range 32 {
			ch := chunk(id(4*i), part)
			loading := b.startLoad(ch)
			time.AfterFunc(2*time.Minute, func() { loading.arrive(0, 1, nil) })
			all.Go(func() {
				if err := fill(ch); err != nil {
					t.Error("a fill that took two minutes failed:", err)
				}
			})
		}
		time.Sleep(time.Second)
		ch := chunk(id(999), part)
		b.store(ch)
		if err := a.Fetch(t.Context(), "bravo", wantOf(ch), newSink(t, ch), nil); err != nil {
			t.Error("a viewer's request failed:", err)
		}
		if fill(ch) == nil {
			t.Error("the node has accepted a 33rd fill")
		}
		all.Wait()
		synctest.Wait()
		if err := fill(ch); err != nil {
			t.Error("a fill after the others failed:", err)
		}
		if w := b.wanted()[0]; w.Urgency != teleplay.Fill || w.OlderAsker {
			t.Errorf("the request arrived as %+v, want the urgency Fill from a current node", w)
		}
	})
}

// TestRequestsOfAndForOlderNodes: older nodes refuse a Tp-Urgency above 4, and do not send Tp-Direct.
func TestRequestsOfAndForOlderNodes(t *testing.T) {
	needs.RaceDetector(t)
	withFakeClock(t, func(t *testing.T) {
		nodes, a, b := twoNodes(t, func(o *peer.Options) { o.NodeID = func([32]byte) string { return "asker" } })
		raw, err := b.ln.Dial()
		if err != nil {
			t.Fatal(err)
		}
		conn := tls.Client(raw, &tls.Config{Certificates: []tls.Certificate{a.cert}, InsecureSkipVerify: true})
		defer raw.Close()
		if _, err := conn.Write(
			[]byte("GET /peer/v1/chunks/1000/0?want=1&from=0&peek=1 HTTP/1.1\r\nHost: node\r\nTp-Hop: 1\r\nTp-Urgency: 2\r\n\r\n")); err != nil {
			t.Fatal(err)
		}
		if _, err := http.ReadResponse(bufio.NewReader(conn), nil); err != nil {
			t.Fatal(err)
		}
		if w := b.wanted()[0]; w.Urgency != teleplay.ReadAhead || !w.OlderAsker || w.Asker != "asker" {
			t.Errorf("the request of an older node arrived as %+v", w)
		}

		old := nodes.add(t, "old")
		old.stop()
		nodes.mu.Lock()
		old.ln = fasthttputil.NewInmemoryListener()
		nodes.mu.Unlock()
		ctx, cancel := context.WithCancel(t.Context())
		defer cancel()
		go a.Fetch(ctx, "old", teleplay.Want{ID: id(0), Size: part, Urgency: teleplay.Fill}, newSink(t, chunk(id(0), part)), nil)
		if raw, err = old.ln.Accept(); err != nil {
			t.Fatal(err)
		}
		defer raw.Close()
		req, err := http.ReadRequest(bufio.NewReader(tls.Server(raw, &tls.Config{Certificates: []tls.Certificate{old.cert}})))
		if err != nil || req.Header.Get("Tp-Urgency") != "4" {
			t.Errorf("a fill was sent as %+v, error %v; want Tp-Urgency: 4", req, err)
		}
	})
}
