package fake

import (
	"context"
	"fmt"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	outageRefuse    = "refuse"
	outageBlackhole = "blackhole"
)

// outage is the body of PUT /dcs/{id}, by which a test starts or ends an outage of a DC.
type outage struct {
	Up  bool         `json:"up"`
	How string       `json:"how"`
	For jsonDuration `json:"for"`
}

func (o outage) check() error {
	switch {
	case o.Up && (o.How != "" || o.For != 0):
		return invalid("the fields how and for of an outage are allowed only with \"up\":false")
	case !o.Up && o.How != outageRefuse && o.How != outageBlackhole:
		return invalid("the field how of an outage must be %s or %s, not %q", outageRefuse, outageBlackhole, o.How)
	case o.For < 0:
		return invalid("the field for of an outage must be a positive duration; without it the outage has no fixed end")
	}
	return nil
}

// setOutage starts or ends an outage of the DC with the given id.
func (s *Server) setOutage(ctx context.Context, id int, o outage) error {
	dc := s.dcs[id]
	if dc == nil {
		return teleplay.Fail(teleplay.ErrNotFound, "", fmt.Sprintf("there is no DC %d", id))
	}
	if err := o.check(); err != nil {
		return err
	}
	dc.mu.Lock()
	defer dc.mu.Unlock()
	if dc.ended {
		return teleplay.Fail(teleplay.ErrUnavailable, "", "the server is not running")
	}
	if dc.timer != nil {
		dc.timer.Stop()
		dc.timer = nil
	}
	if o.Up || o.How == outageBlackhole {
		switch {
		case o.Up:
			dc.gate.open()
		case o.For > 0:
			dc.gate.shut(time.Duration(o.For))
		default:
			dc.gate.shut(forever)
		}
		err := s.openListeners(ctx, dc)
		if err == nil {
			return nil
		}
		s.reopen(ctx, dc, listenRetry)
		return teleplay.Fail(teleplay.ErrConflict, "", fmt.Sprintf("DC %d cannot listen now, the server keeps trying: %v", id, err))
	}
	for _, d := range dc.listeners {
		if d.listener != nil {
			_ = d.listener.Close()
			d.listener = nil
		}
	}
	s.resetConnections(filter{DC: &id})
	dc.gate.open()
	if o.For > 0 {
		s.reopen(ctx, dc, time.Duration(o.For))
	}
	return nil
}

// listenRetry is how long a DC waits before it tries again to open its ports after an outage. That
// is necessary if another program has taken the ports, which the DC closes during the outage.
const listenRetry = 100 * time.Millisecond

// reopen opens the closed listeners of a DC after the duration d. If this fails, it tries again
// until it succeeds, a later request starts or ends an outage of the DC, or the server stops. The
// caller must hold dc.mu.
func (s *Server) reopen(ctx context.Context, dc *dataCentre, d time.Duration) {
	ctx = context.WithoutCancel(ctx)
	var own *time.Timer
	own = time.AfterFunc(d, func() {
		dc.mu.Lock()
		defer dc.mu.Unlock()
		if dc.timer != own { // a timer that was stopped or replaced by another one does nothing
			return
		}
		dc.timer = nil
		if err := s.openListeners(ctx, dc); err != nil {
			s.log.Warn("DC cannot open its port, retrying", "retry_in", listenRetry, "err", err)
			s.reopen(ctx, dc, listenRetry)
		}
	})
	dc.timer = own
}

// openListeners opens the listeners of the DC that an outage has closed. The caller must hold
// dc.mu.
func (s *Server) openListeners(ctx context.Context, dc *dataCentre) error {
	for _, d := range dc.listeners {
		if d.listener != nil {
			continue
		}
		listener, err := s.opt.listenAt(ctx, d.listenAddr)
		if err != nil {
			return fmt.Errorf("open the port of DC %d again: %w", d.DC, err)
		}
		d.listener = listener
		s.registerListener(d.Addr, listener)
		select {
		case <-d.newListener: // discard a listener that an outage has closed before acceptLoop received it
		default:
		}
		d.newListener <- listener
	}
	return nil
}
