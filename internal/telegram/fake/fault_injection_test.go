package fake

import (
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/gotd/td/mt"
	"github.com/gotd/td/proto"
	gotdcodec "github.com/gotd/td/proto/codec"
)

// TestQueryNotReceived: if a fault of the connection (reset, stall or transport) prevents a query,
// the server does not acknowledge the query. When the client sends it again, the server executes
// it.
func TestQueryNotReceived(t *testing.T) {
	for _, do := range []string{`{"reset":true}`, `{"reset":true,"delay":"100ms"}`, `{"transport":-429}`, `{"stall":"20s"}`} {
		withServer(t, Options{}, func(t *testing.T, w *testServer) {
			c := w.readyClient(mainBot)
			fault := w.orderFault(`{"method":"updates.getState","do":` + do + `}`)
			id, seq := c.id(), c.next(true)
			c.sendWith(id, seq, getStateCall)
			time.Sleep(250 * time.Millisecond)
			synctest.Wait()
			c.c = w.framed(2, gotdcodec.Intermediate{})
			c.nearestDC(c.send(nearest)) // with this query the client's session continues over the new connection
			time.Sleep(time.Second)      // the server acknowledges a query that it has received within this second
			c.sendWith(id, seq, getStateCall)
			for {
				_, b, err := c.recv()
				if err != nil {
					t.Fatal(err)
				}
				var a mt.MsgsAck
				var r proto.Result
				if kind, _ := b.PeekID(); kind == mt.MsgsAckTypeID && a.Decode(b) == nil && slices.Contains(a.MsgIDs, id) {
					t.Fatalf("fault action %s: the server acknowledged the query that it has not received", do)
				} else if kind == proto.ResultTypeID && r.Decode(b) == nil && r.RequestMessageID == id {
					break
				}
			}
			if n := w.hits(fault); n != 1 {
				t.Errorf("fault action %s: the fault has affected %d calls, want 1", do, n)
			}
			if e := w.lastCall(); e.Method != "updates.getState" || e.Result != "ok" {
				t.Errorf("fault action %s: the newest entry of the call log is %+v, want the successful query", do, e)
			}
		})
	}
}

// TestStallDelaysBytesOnTheirWay: if a connection is stalled while a query is on its way to the
// server, the query arrives only after the stall.
func TestStallDelaysBytesOnTheirWay(t *testing.T) {
	withServer(t, Options{Network: Shape{RTT: 400 * time.Millisecond}}, func(t *testing.T, w *testServer) {
		c := w.readyClient(mainBot)
		begun := time.Now()
		id := c.send(getStateCall)
		time.Sleep(50 * time.Millisecond)
		if n := w.stallConnections(filter{}, 10*time.Second); n != 1 {
			t.Fatalf("stallConnections stalled %d connections, want 1", n)
		}
		time.Sleep(10*time.Second - 1)
		synctest.Wait()
		if m := w.methodCounts(mainBot, "updates.getState"); m.Calls != 0 {
			t.Errorf("the server received the query while the connection was stalled: %+v", m)
		}
		c.response(id)
		sameDuration(t, "the response", time.Since(begun), 10*time.Second+50*time.Millisecond+200*time.Millisecond)
	})
}
