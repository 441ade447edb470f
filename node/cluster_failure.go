package node

import (
	"errors"
	"slices"
	"time"

	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// A reader decides by the error of a fetch whether it holds its client. So it must learn of a flood wait or an outage
// also if only the bots of another node have met it.

// floodWait is the wait of the bots that may download first.
type floodWait struct {
	err *teleplay.Error // nil = no bots were told to wait
	end time.Time
}

func isTimeout(err error) bool { return teleplay.CodeOf(err) == errTimeout.Code }

// noteTrouble records the flood wait or the timeout of a request that is still listed as active. A timeout says nothing
// about Telegram while an earlier download lasts, or if Telegram has answered other bots.
func (r *clusterRequest) noteTrouble(e result) {
	if flood, ok := errors.AsType[*teleplay.Error](e.err); ok && flood.FloodWait {
		if end := time.Now().Add(flood.Retry); r.flood.err == nil || end.Before(r.flood.end) {
			r.flood = floodWait{flood, end}
		}
	}
	first := slices.IndexFunc(r.active, func(w candidate) bool { return !w.peek })
	if isTimeout(e.err) && r.flood.err == nil && first >= 0 && r.active[first] == e.candidate {
		r.tracker.timedOut.Store(true)
		r.tracker.notify()
	}
}

// failure returns the error of a request whose sources have all failed. err is that of the most telling source.
func (r *clusterRequest) failure(err error) error {
	switch err = r.access.errorOr(err); {
	case !errors.Is(err, teleplay.ErrUnavailable), attach.IsUnavailable(err):
	case r.flood.err != nil && time.Until(r.flood.end) <= stallTimeout:
		return r.flood.err.After(max(time.Until(r.flood.end), minRetryDelay))
	case r.tracker.timedOut.Load() && !isTimeout(err):
		return errTimeout
	}
	return err
}
