package certificates

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"io/fs"
	"log/slog"
	"net"
	"net/netip"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/internal/settings/setting"
	"github.com/teleplay/teleplay/internal/testkit/check"
)

const origin = "https://films.duckdns.org:8443"

// world stands in for DuckDNS, the authority, the disk and the port. Tests change it only while the service waits.
type world struct {
	*Service
	stop func()

	mu                                          sync.Mutex
	address                                     netip.Addr
	pointError, orderError, saveError, portBusy error
	clockAhead                                  time.Duration
	pointed                                     []string
	orders                                      []time.Duration // since began
	began                                       time.Time
	issued, saved                               *tls.Certificate
}

func (w *world) Point(_ context.Context, to netip.Addr) error {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.pointed = append(w.pointed, to.String())
	return w.pointError
}

func (w *world) load(context.Context) (*tls.Certificate, error) {
	if w.saved == nil {
		return nil, fs.ErrNotExist
	}
	return w.saved, nil
}

func (w *world) order(context.Context) (*tls.Certificate, []byte, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.orders = append(w.orders, time.Since(w.began))
	now := time.Now().Add(-w.clockAhead)
	w.issued = &tls.Certificate{Leaf: &x509.Certificate{NotBefore: now, NotAfter: now.Add(90 * day)}}
	return w.issued, []byte("file"), w.orderError
}

func (w *world) save(context.Context, []byte) error {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.saveError == nil {
		w.saved = w.issued
	}
	return w.saveError
}

func (w *world) start() {
	w.Service = &Service{authority: w, name: w, o: Options{
		Origin: origin, Log: slog.New(slog.DiscardHandler),
		Address:  func() netip.Addr { w.mu.Lock(); defer w.mu.Unlock(); return w.address },
		OpenPort: func() (net.Listener, error) { w.mu.Lock(); defer w.mu.Unlock(); return nil, w.portBusy },
	}}
	ctx, cancel := context.WithCancel(context.Background())
	var tasks sync.WaitGroup
	tasks.Go(func() { w.Run(ctx) })
	tasks.Go(func() { w.Listen(ctx) })
	w.stop = func() { cancel(); tasks.Wait() }
	synctest.Wait()
}

// after makes a change, and then lets time pass.
func (w *world) after(d time.Duration, change func()) {
	w.mu.Lock()
	change()
	w.mu.Unlock()
	time.Sleep(d)
	synctest.Wait()
}

func (w *world) wait(d time.Duration) { w.after(d, func() {}) }

func (w *world) states() (list []setting.StepState) {
	for _, s := range w.Steps() {
		list = append(list, s.State)
	}
	return list
}

func inWorld(t *testing.T, w *world, test func(*testing.T, *world)) {
	synctest.Test(t, func(t *testing.T) {
		w.address, w.began = home, time.Now()
		w.start()
		defer func() { w.stop() }()
		test(t, w)
	})
}

func TestRenewsAfterTwoThirdsAndNotAtARestart(t *testing.T) {
	inWorld(t, &world{}, func(t *testing.T, w *world) {
		check.Equal(t, []any{w.Origin(), w.Problem(), w.states()}, []any{origin, "", []setting.StepState{"done", "done", "done"}})
		w.wait(day)
		w.stop()
		w.start()
		check.Equal(t, w.Origin(), origin)
		w.wait(60 * day)
		check.Equal(t, w.orders, []time.Duration{0, 60 * day})
	})
}

func TestNameFollowsTheAddress(t *testing.T) {
	inWorld(t, &world{}, func(t *testing.T, w *world) {
		w.wait(time.Hour)
		w.after(checkInterval, func() { w.address = home.Next() })
		check.Equal(t, w.pointed, []string{"127.0.0.1", "127.0.0.2"})
		wantText(t, w.Steps()[0].Text, "127.0.0.2")
		w.wait(pointInterval) // somebody else may have changed it
		check.Equal(t, w.pointed[2:], []string{"127.0.0.2"})
	})
}

func TestTryAgainEndsLongPauses(t *testing.T) {
	inWorld(t, &world{orderError: errors.New("the cause")}, func(t *testing.T, w *world) {
		w.wait(36 * time.Minute)
		w.after(time.Minute, func() { w.orderError = nil; w.TryAgain(); w.TryAgain() })
		check.Equal(t, len(w.orders), 4)
		w.wait(firstOrderRetry)
		check.Equal(t, []any{w.orders[4], w.Origin()}, []any{40 * time.Minute, origin})
	})
	inWorld(t, &world{pointError: ErrRefused}, func(t *testing.T, w *world) {
		w.wait(time.Hour + 5*time.Minute)
		w.after(checkInterval, func() { w.pointError = nil; w.TryAgain() })
		check.Equal(t, w.Origin(), origin)
	})
}

func TestWrongTokenOrdersNothing(t *testing.T) {
	inWorld(t, &world{pointError: ErrRefused}, func(t *testing.T, w *world) {
		w.wait(time.Hour)
		check.Equal(t, []any{len(w.pointed), len(w.orders), w.Origin()}, []any{11, 0, ""})
		check.Equal(t, w.states(), []setting.StepState{"failed", "waiting", "done"})
		wantText(t, w.Problem(), "no HTTPS certificate yet. DuckDNS refuses")
		w.after(lastPointRetry, func() { w.pointError = nil })
		check.Equal(t, []string{w.Origin(), w.Problem()}, []string{origin, ""})
	})
}

func TestFailedOrdersStayBelowTheLimits(t *testing.T) {
	inWorld(t, &world{orderError: errors.New("the cause")}, func(t *testing.T, w *world) {
		w.wait(time.Hour)
		check.Equal(t, w.orders, []time.Duration{0, 5 * time.Minute, 15 * time.Minute, 35 * time.Minute})
		wantText(t, w.Steps()[1].Text, "the cause TelePlay tries again in 15 minutes.")
	})
	inWorld(t, &world{orderError: errRateLimit}, func(t *testing.T, w *world) {
		w.wait(10 * time.Hour)
		check.Equal(t, w.orders, []time.Duration{0, 3 * time.Hour, 9 * time.Hour})
	})
}

func TestWarnsInTheLastQuarterOfTheLifetime(t *testing.T) {
	inWorld(t, &world{}, func(t *testing.T, w *world) {
		w.after(67*day, func() { w.orderError = errors.New("the cause") })
		wantText(t, w.Problem(), "")
		w.wait(day)
		wantText(t, w.Problem(), "2000, and cannot be renewed. the cause")
		check.Equal(t, w.Origin(), origin)
		w.wait(22 * day)
		wantText(t, w.Problem(), "expired on")
		check.Equal(t, w.Origin(), "")
		w.after(lastOrderRetry, func() { w.orderError = nil })
		check.Equal(t, []string{w.Origin(), w.Problem()}, []string{origin, ""})
	})
}

func TestFullDiskAndWrongClockOrderOnce(t *testing.T) {
	inWorld(t, &world{saveError: errors.New("the disk is full")}, func(t *testing.T, w *world) {
		w.wait(day)
		check.Equal(t, []string{w.Origin(), w.Problem()}, []string{origin, "the disk is full"})
		w.after(checkInterval, func() { w.saveError = nil })
		check.Equal(t, []any{w.Problem(), w.saved != nil, len(w.orders)}, []any{"", true, 1})
	})
	inWorld(t, &world{clockAhead: 365 * day}, func(t *testing.T, w *world) {
		w.wait(7 * day)
		check.Equal(t, len(w.orders), 1)
		wantText(t, w.Problem(), "check this machine's clock")
	})
}

func TestTakenPortIsTriedAgain(t *testing.T) {
	inWorld(t, &world{portBusy: errors.New("the port is in use")}, func(t *testing.T, w *world) {
		check.Equal(t, []any{w.Origin(), w.states()}, []any{"", []setting.StepState{"done", "done", "failed"}})
		wantText(t, w.Problem(), "the port is in use")
		w.after(portRetry, func() { w.portBusy = nil })
		check.Equal(t, []string{w.Origin(), w.Problem()}, []string{origin, ""})
	})
}
