package telegram

import (
	"context"
	"slices"
	"sync"
	"time"

	"github.com/gotd/td/mt"

	"github.com/teleplay/teleplay/internal/telegram/internal/errpolicy"
	"github.com/teleplay/teleplay/internal/telegram/internal/flow"
	"github.com/teleplay/teleplay/internal/telegram/internal/postqueue"
	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	maxUploadLanes = 4 // as many as TDLib opens for an account without Premium
	// uploadPingTimeout replaces dial.PingTimeout on upload lanes, where a ping waits behind the parts. It is also the
	// longest time for which a part waits for its response.
	uploadPingTimeout = 150 * time.Second
)

// uploadLanes admits the parts of the main bot's uploads in the order of their arrival, backups first, and gives each a lane.
// It opens lanes when parts need them, at the general addresses of the home data centre, and closes idle ones.
//
// Parts have lanes of their own, because replies must not wait behind them. They use the chat's lane only if
// Telegram refuses all others.
type uploadLanes struct {
	client *botClient

	mu sync.Mutex // locked before botClient.mu
	uplink
	lanes     []*uploadLane
	waiting   []*partTurn
	allowed   int // how many lanes the bot may have until refusalMemory after refusedAt; 0 = parts use the chat's lane
	refusedAt time.Time
}

type uploadLane struct {
	*lane
	unconfirmed int // bytes of the parts in flight
	idle        *time.Timer
}

// partTurn is a part's place in the queue. The fields after admitted are set when that channel is closed.
type partTurn struct {
	size         int
	file         partedFile
	admitted     chan struct{}
	lane         *uploadLane
	mark, oldest partMark // of this part, and of the oldest one that was in flight with it
	timeout      time.Duration
}

// admit waits until a part may be sent; the caller must then call release. It fails with errpolicy.ErrTimeout if there
// is no connection for callTimeout.
func (u *uploadLanes) admit(ctx context.Context, file partedFile, size int) (*partTurn, error) {
	t := &partTurn{size: size, file: file, admitted: make(chan struct{})}
	u.update(func() { u.waiting = postqueue.Insert(u.waiting, t, func(t *partTurn) bool { return t.file.urgent }) })
	check := time.NewTicker(callTimeout)
	defer check.Stop()
	for {
		var err error
		select {
		case <-t.admitted:
			return t, nil
		case <-ctx.Done():
			err = ctx.Err()
		case <-check.C:
		}
		u.update(func() {
			if err == nil && u.inFlight == 0 {
				err = errpolicy.ErrTimeout
			}
			if t.lane != nil {
				err = nil
			} else if err != nil {
				u.waiting = slices.DeleteFunc(u.waiting, func(other *partTurn) bool { return other == t })
			}
		})
		if err != nil {
			return nil, err
		}
	}
}

// release is called when a part has its response or will never get one.
func (u *uploadLanes) release(t *partTurn, saved bool) {
	u.update(func() {
		u.land(t, saved, time.Now())
		t.lane.unconfirmed -= t.size
		if t.lane.idle != nil {
			t.lane.idle.Reset(extraLaneIdleTime)
		}
	})
}

// confirmed returns how many bytes of parts Telegram has confirmed so far.
func (u *uploadLanes) confirmed() int64 {
	u.mu.Lock()
	defer u.mu.Unlock()
	return u.delivered
}

// timedOut closes the connection of a part that has no response. The line may have become slow, so the window begins
// again with one part.
func (u *uploadLanes) timedOut(t *partTurn) {
	u.update(func() { u.line = flow.Line{} })
	t.lane.disconnect(errpolicy.ErrTimeout)
}

// wake is called when a lane of the main bot has connected or ended.
func (u *uploadLanes) wake() { u.update(func() {}) }

// update calls change while it holds u.mu. Then it admits parts and opens lanes.
func (u *uploadLanes) update(change func()) {
	u.mu.Lock()
	defer u.mu.Unlock()
	change()
	u.lanes = slices.DeleteFunc(u.lanes, func(l *uploadLane) bool { return l.closed.Err() != nil })
	if len(u.waiting) == 0 {
		return
	}
	chat, limit := u.chatLane(), maxUploadLanes
	if time.Since(u.refusedAt) < refusalMemory {
		limit = u.allowed
	}
	if chat != nil {
		for range min(limit, u.lanesNeeded()) - len(u.lanes) {
			u.open(chat.dc)
		}
	}
	for len(u.waiting) > 0 && u.admits(u.waiting[0].size) {
		l := u.leastBusy()
		if limit == 0 && chat != nil && u.inFlight == 0 {
			l = &uploadLane{lane: chat}
		}
		if l == nil {
			return
		}
		t := u.waiting[0]
		u.waiting = u.waiting[1:]
		l.unconfirmed += t.size
		t.lane, u.roundTrip = l, time.Duration(l.firstRTT.Load())
		u.launch(t, time.Now())
		close(t.admitted)
	}
}

// chatLane returns the bot's first lane if it is connected and logged in. Upload lanes are opened only then, so during
// an outage the bot tries only one connection.
func (u *uploadLanes) chatLane() *lane {
	b := u.client
	b.mu.Lock()
	defer b.mu.Unlock()
	if g := b.groups[b.homeDC]; b.ready && g != nil && g.lanes[0].connected() {
		return g.lanes[0]
	}
	return nil
}

// lanesNeeded returns one lane for each part that may soon be in flight. A large file opens all lanes with its first
// part, so they are ready when the window opens.
func (u *uploadLanes) lanesNeeded() int {
	bytes := int64(u.inFlight)
	for _, t := range u.waiting {
		bytes += t.file.size
	}
	if u.line.Known() {
		bytes = min(bytes, int64(u.window()))
	}
	return int(max(1, min(bytes/teleplay.UploadPartSize, maxUploadLanes)))
}

func (u *uploadLanes) leastBusy() (best *uploadLane) {
	for _, l := range u.lanes {
		if l.connected() && (best == nil || l.unconfirmed < best.unconfirmed) {
			best = l
		}
	}
	return best
}

// open starts a lane, which ends with its connection or with the bot's login. The caller must hold u.mu.
func (u *uploadLanes) open(dc int) {
	b := u.client
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.groups[dc] == nil {
		return
	}
	l := &uploadLane{lane: newLane(b.connector, b.bot, dc)}
	l.forUploads, l.onConnected, l.mayReconnect = true, u.wake, func() bool { return false }
	l.pace = u.pacer(b.groups[dc].lanes[0])
	l.onRefused = func() {
		u.update(func() {
			if i := slices.Index(u.lanes, l); i >= 0 {
				u.lanes = slices.Delete(u.lanes, i, i+1)
				u.keep(len(u.lanes))
			}
			l.close()
		})
	}
	l.idle = time.AfterFunc(extraLaneIdleTime, func() {
		u.update(func() {
			if l.unconfirmed == 0 {
				l.close()
			}
		})
	})
	context.AfterFunc(l.closed, func() { u.update(func() { l.idle.Stop() }) })
	u.lanes = append(u.lanes, l)
	b.newLanes <- l.lane
}

// halve closes half of the lanes, but keeps at least the given number, because Telegram has refused another connection
// of the bot. u may be nil.
func (u *uploadLanes) halve(least int) {
	if u == nil {
		return
	}
	u.update(func() {
		if len(u.lanes) > least {
			u.keep(max(least, len(u.lanes)/2))
		}
	})
}

// keep limits the bot to its first n lanes for some time. The caller must hold u.mu.
func (u *uploadLanes) keep(n int) {
	u.allowed, u.refusedAt = n, time.Now()
	for _, l := range u.lanes[n:] {
		l.retire()
	}
	u.lanes = u.lanes[:n]
}

// uploadServiceTimeout returns the time limit for a request that gotd itself sends on an upload lane. Like a ping, the
// request for salts waits behind the parts, and its failure would end the connection.
func uploadServiceTimeout(request uint32) time.Duration {
	if request == mt.GetFutureSaltsRequestTypeID {
		return uploadPingTimeout
	}
	return 15 * time.Second // gotd's default
}
