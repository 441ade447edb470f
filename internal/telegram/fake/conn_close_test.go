package fake

import (
	"errors"
	"fmt"
	"io"
	"net/http"
	"syscall"
	"testing"
	"testing/synctest"
	"time"
)

// act sends a request to the control API. The test fails if the response has another status than
// 200 or another body than want.
func act(t *testing.T, s *Server, method, path, body, want string) {
	t.Helper()
	if status, response := callControl(t, s, method, path, body); status != http.StatusOK || response != want {
		t.Fatalf("the control request %s with the body %s did not succeed as expected: it got status %d and the response %s", path, body, status, response)
	}
}

// closedBy returns, for each closed connection in the session log, who or what has closed it, for
// example "fault".
func (w *testServer) closedBy() (list []string) {
	synctest.Wait()
	closed := false
	for _, v := range w.sessionLog.list(0, &closed) {
		list = append(list, v.ClosedBy)
	}
	return list
}

// TestStall: while a connection is stalled (POST /connections/stall), no bytes flow over it, and
// after the stall all bytes arrive. Other connections are not affected.
func TestStall(t *testing.T) {
	for name, s := range map[string]Shape{"direct": {}, "bench": benchShape(t)} {
		t.Run(name, func(t *testing.T) {
			inBubble(t, s, func(t *testing.T, w *testServer) {
				c, other := w.reader(7), w.reader(8)
				begun := time.Now()
				act(t, w.Server, "POST", "/connections/stall", `{"account":7,"for":"20s"}`, `{"stalled":1}`)
				other.part(1 << 10)
				if time.Since(begun) > time.Second {
					t.Error("a stall of one account's connection delayed the connection of another account, want no delay")
				}
				id := c.ask(128 << 10)
				c.response(id)
				if took := time.Since(begun); took < 20*time.Second || took > 21*time.Second {
					t.Errorf("the response over a connection that was stalled for 20 s came after %v, want 20 to 21 s", took)
				}
				if took, _ := c.part(1 << 10); took > time.Second {
					t.Errorf("after the stall, the next part of a file took %v, want at most 1 s", took)
				}
			})
		})
	}
}

// TestCloseDuringStall: if the server closes a stalled connection, the client notices it only after
// the end of the stall. If the server resets the connection, the client notices it at once.
func TestCloseDuringStall(t *testing.T) {
	inBubble(t, Shape{}, func(t *testing.T, w *testServer) {
		for _, end := range []struct {
			by   string
			how  func(c *conn)
			when time.Duration
			err  error
		}{
			{"server", func(c *conn) { c.close("server") }, 20 * time.Second, io.EOF},
			{"fault", func(c *conn) { c.reset("fault") }, 0, syscall.ECONNRESET},
		} {
			c := w.reader(7)
			begun := time.Now()
			conn := w.openConns()[0]
			conn.stall(20 * time.Second)
			end.how(conn)
			if _, _, err := c.recv(); !errors.Is(err, end.err) || time.Since(begun) != end.when {
				t.Errorf(
					"when a stalled connection was closed by %s, the client noticed it after %v, with the error %v; it must notice a reset at once, and a normal close after 20 s",
					end.by, time.Since(begun), err)
			}
			if list := w.closedBy(); list[len(list)-1] != end.by {
				t.Errorf("the session log does not say correctly who or what closed the stalled connections: %v", list)
			}
		}
	})
}

// TestShutdownDuringStall: the server ends at once, although one of its connections is stalled for
// an hour.
func TestShutdownDuringStall(t *testing.T) {
	var ended time.Time
	synctest.Test(t, func(t *testing.T) {
		begun := time.Now()
		t.Cleanup(func() { // this cleanup runs after the one that stops the server
			if ended = time.Now(); ended.Sub(begun) != 0 {
				t.Errorf("the end of the server took %v, want no time", ended.Sub(begun))
			}
		})
		w := startServer(t, Options{Memory: true}, getFileMethods())
		w.reader(7)
		w.openConns()[0].stall(time.Hour)
		w.openConns()[0].close("server")
	})
}

func TestResetConnections(t *testing.T) {
	inBubble(t, benchShape(t), func(t *testing.T, w *testServer) {
		a, b := w.reader(7), w.reader(8)
		act(t, w.Server, "POST", "/connections/reset", `{"account":8}`, `{"closed":1}`)
		if _, _, err := b.recv(); !errors.Is(err, syscall.ECONNRESET) {
			t.Errorf("the client whose connections the control API has reset got %v, want a reset connection", err)
		}
		a.part(1 << 10)
		if got := fmt.Sprint(w.closedBy()); got != "[fault]" {
			t.Errorf("the session log says that the reset connection was closed by %s, want fault", got)
		}
		act(t, w.Server, "POST", "/connections/reset", `{"account":8}`, `{"closed":0}`)
		act(t, w.Server, "POST", "/connections/reset", `{}`, `{"closed":1}`)
	})
}
