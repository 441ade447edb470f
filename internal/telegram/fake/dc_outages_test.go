package fake

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"net/netip"
	"os"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/internal/testkit/wait"

	"github.com/gotd/td/tg"
)

type warnings struct {
	slog.Handler
	n atomic.Int64
}

func (w *warnings) Enabled(context.Context, slog.Level) bool { return true }
func (w *warnings) Handle(context.Context, slog.Record) error {
	w.n.Add(1)
	return nil
}

// TestPortTakenDuringOutage: if another program has taken a DC's port during a simulated outage,
// the DC listens again as soon as the port is free. It does not matter whether PUT /dcs ends the
// outage or its duration is over.
func TestPortTakenDuringOutage(t *testing.T) {
	seen := &warnings{Handler: slog.DiscardHandler}
	w := startWithOptions(t, Options{Log: slog.New(seen)})
	for _, back := range []string{`{"up":true}`, `{"up":false,"how":"blackhole","for":"1ms"}`, `{"up":false,"how":"refuse","for":"1ms"}`} {
		w.control("PUT", "/dcs/2", `{"up":false,"how":"refuse"}`, http.StatusOK)
		other, err := net.Listen("tcp", w.Addr(2))
		if err != nil {
			t.Fatal(err)
		}
		before := seen.n.Load()
		if strings.Contains(back, "refuse") {
			w.control("PUT", "/dcs/2", back, http.StatusOK)
		} else if got := w.control("PUT", "/dcs/2", back, http.StatusConflict); !strings.Contains(got, "DC 2 cannot listen now") {
			t.Errorf("PUT /dcs/2 with the body %s got the response %s, want an error that the port is taken", back, got)
		}
		wait.Until(w.t, "the DC has tried to listen", func() bool { return seen.n.Load() > before })
		if err := other.Close(); err != nil {
			t.Fatal(err)
		}
		wait.Until(w.t, "the DC listens again", func() bool {
			c, err := net.Dial("tcp", w.Addr(2))
			if err == nil {
				c.Close()
			}
			return err == nil
		})
		w.readyClient(mainBot)
	}
}

// TestChosenPortsAreSafeDuringOutage wants ports that Linux never gives to other sockets by its own choice.
func TestChosenPortsAreSafeDuringOutage(t *testing.T) {
	const lowestOfTheSystem = 32768
	w := startWithOptions(t, Options{})
	for _, dc := range w.opt.DCs {
		if port := netip.MustParseAddrPort(w.Addr(dc)).Port(); port >= lowestOfTheSystem {
			t.Errorf("DC %d has the port %d, want one below %d", dc, port, lowestOfTheSystem)
		}
	}
}

// dials connects to a DC and closes the connection. It returns an error if the DC refuses
// connections.
func (w *testServer) dials(dc int) error {
	c, err := w.Dial(w.t.Context(), "tcp", w.Addr(dc))
	if err == nil {
		c.Close()
	}
	return err
}

// TestRefusedConnections: a simulated outage of the kind "refuse" resets all connections to the DC
// and refuses new ones. Other DCs are not affected.
func TestRefusedConnections(t *testing.T) {
	for _, memory := range []bool{true, false} {
		run := func(t *testing.T) {
			w := startServer(t, Options{Memory: memory}, getFileMethods())
			c := w.client(7)
			c.nearestDC(c.send(layered(tg.Layer, nearest)))
			act(t, w.Server, "PUT", "/dcs/4", `{"up":false,"how":"refuse"}`, `{}`)
			c.nearestDC(c.send(nearest))
			if err := w.dials(2); err != nil {
				t.Error(err)
			}
			for range 2 {
				act(t, w.Server, "PUT", "/dcs/2", `{"up":false,"how":"refuse"}`, `{}`)
				if _, _, err := c.recv(); !errors.Is(err, syscall.ECONNRESET) {
					t.Errorf("a client that was connected when the outage began got %v, want a reset connection", err)
				}
				if err := w.dials(2); !errors.Is(err, syscall.ECONNREFUSED) {
					t.Errorf("a new connection during the outage got %v, want it to be refused", err)
				}
				act(t, w.Server, "PUT", "/dcs/2", `{"up":true}`, `{}`)
				c = w.client(7)
				c.nearestDC(c.send(layered(tg.Layer, nearest)))
			}
		}
		t.Run(fmt.Sprint("memory ", memory), func(t *testing.T) {
			if memory {
				synctest.Test(t, run)
			} else {
				run(t)
			}
		})
	}
}

// TestBlackHole: during a simulated outage of the kind "blackhole", clients can connect to the DC,
// but get no bytes over new and old connections. After the outage all these connections work.
func TestBlackHole(t *testing.T) {
	for _, memory := range []bool{true, false} {
		run := func(t *testing.T) {
			w := startServer(t, Options{Memory: memory}, getFileMethods())
			c := w.client(7)
			c.nearestDC(c.send(layered(tg.Layer, nearest)))
			act(t, w.Server, "PUT", "/dcs/2", `{"up":false,"how":"blackhole"}`, `{}`)
			id := c.send(nearest)
			fresh := w.client(7)
			first := fresh.send(layered(tg.Layer, nearest))
			for _, silent := range []*client{c, fresh} {
				raw := silent.c.(*testTransport).rw.(net.Conn)
				_ = raw.SetReadDeadline(time.Now().Add(50 * time.Millisecond))
				if n, err := raw.Read(make([]byte, 1)); n != 0 || !errors.Is(err, os.ErrDeadlineExceeded) {
					t.Errorf("during the outage a connection delivered %d bytes and error %v, want a timeout without bytes", n, err)
				}
				_ = raw.SetReadDeadline(time.Now().Add(time.Minute))
			}
			act(t, w.Server, "PUT", "/dcs/2", `{"up":true}`, `{}`)
			c.nearestDC(id)
			fresh.nearestDC(first)
		}
		t.Run(fmt.Sprint("memory ", memory), func(t *testing.T) {
			if memory {
				synctest.Test(t, run)
			} else {
				run(t)
			}
		})
	}
}

// TestOutageDuration: a simulated outage of a DC ends after its duration, unless a later request
// has replaced it by another outage.
func TestOutageDuration(t *testing.T) {
	inBubble(t, Shape{}, func(t *testing.T, w *testServer) {
		act(t, w.Server, "PUT", "/dcs/2", `{"up":false,"how":"refuse","for":"60s"}`, `{}`)
		time.Sleep(60*time.Second - time.Millisecond)
		if err := w.dials(2); !errors.Is(err, syscall.ECONNREFUSED) {
			t.Errorf("a connection just before the end of the outage got %v, want it to be refused", err)
		}
		time.Sleep(time.Millisecond)
		synctest.Wait()
		if err := w.dials(2); err != nil {
			t.Errorf("a connection after the end of the outage failed: %v", err)
		}
		act(t, w.Server, "PUT", "/dcs/2", `{"up":false,"how":"refuse","for":"60s"}`, `{}`)
		act(t, w.Server, "PUT", "/dcs/2", `{"up":false,"how":"refuse"}`, `{}`)
		time.Sleep(2 * time.Minute)
		if err := w.dials(2); !errors.Is(err, syscall.ECONNREFUSED) {
			t.Errorf("an outage without a duration replaced one of 60 s; 2 minutes later a connection got %v, want it to be refused", err)
		}
		begun := time.Now()
		act(t, w.Server, "PUT", "/dcs/2", `{"up":false,"how":"blackhole","for":"10s"}`, `{}`)
		w.reader(7)
		if took := time.Since(begun); took != 10*time.Second {
			t.Errorf("the outage with a duration of 10 s lasted %v", took)
		}
	})
}

func TestInvalidOutages(t *testing.T) {
	s, err := New(Options{Memory: true})
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		path, body string
		status     int
	}{
		{"/dcs/3", `{"up":true}`, 404}, {"/dcs/x", `{"up":true}`, 404},
		{"/dcs/2", `{"up":false}`, 400}, {"/dcs/2", `{}`, 400}, {"/dcs/2", `{"up":false,"how":"hang"}`, 400},
		{"/dcs/2", `{"up":true,"how":"refuse"}`, 400}, {"/dcs/2", `{"up":true,"for":"1s"}`, 400},
		{"/dcs/2", `{"up":false,"how":"refuse","for":"-1s"}`, 400},
	} {
		if status, body := callControl(t, s, "PUT", c.path, c.body); status != c.status {
			t.Errorf("the invalid request PUT %s with the body %s got the wrong status %d, with the response %s", c.path, c.body, status, body)
		}
	}
	for _, body := range []string{``, `{}`, `{"for":"0s"}`, `{"for":"x"}`, `{"for":"1s","speed":1}`} {
		if status, response := callControl(t, s, "POST", "/connections/stall", body); status != 400 {
			t.Errorf("POST /connections/stall with the invalid body %s got status %d, want 400, with the response %s", body, status, response)
		}
	}
}
