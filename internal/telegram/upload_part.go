package telegram

import (
	"cmp"
	"context"
	"errors"
	"sync"
	"time"

	"github.com/gotd/td/bin"
	"github.com/gotd/td/tg"

	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/telegram/internal/errpolicy"
	"github.com/teleplay/teleplay/internal/telegram/internal/postqueue"
)

const (
	// maxUploadTries is how often a part or a post is sent after lost connections or flood waits.
	maxUploadTries = 6
)

// savePart sends a part of a file until Telegram has it. It gives up after maxUploadTries failures, after a long flood
// wait, or without a connection. Nobody repeats the part of a backup, so that is tried for maxCallTime instead.
func (u *Uploads) savePart(ctx context.Context, f partedFile, part int, data []byte) error {
	const what = "upload a part of a file"
	request := newPartMessage(f.request(part, data))
	defer request.withdraw()
	login, cancel := context.WithTimeout(ctx, maxCallTime)
	defer cancel()
	if err := u.bot.waitLogin(login); err != nil {
		return u.bot.callError(ctx, what, nil, err)
	}
	var failures int
	var firstFailure time.Time
	for confirmed := int64(0); ; {
		var l *lane
		turn, err := u.lanes.admit(ctx, f, len(data))
		if err == nil {
			l, err = turn.lane.lane, u.lanes.send(ctx, turn, request)
		}
		if err == nil {
			return nil
		}
		// Telegram may demand a wait after every few parts. Such waits do not add up while other parts pass between them.
		do, before := errpolicy.Decide(err), confirmed
		if confirmed = u.lanes.confirmed(); failures == 0 || (do.Kind == errpolicy.KindFlood && confirmed > before) {
			failures, firstFailure = 0, time.Now()
		}
		wait := cmp.Or(do.Wait, sleep.Backoff(failures, 100*time.Millisecond, 6400*time.Millisecond))
		failures++
		exhausted := failures == maxUploadTries || wait > postqueue.MaxShortWait || l == nil
		if f.urgent {
			exhausted = time.Since(firstFailure)+wait > maxCallTime
		}
		temporary := do.Kind == errpolicy.KindFlood || do.Kind == errpolicy.KindServerError ||
			do.Kind == errpolicy.KindTimeout || errpolicy.IsConnectionError(err)
		if !temporary || exhausted || sleep.For(ctx, wait) != nil {
			return u.bot.callError(ctx, what, l, err)
		}
	}
}

// send sends a part once. The part keeps its room in the window until its response arrives, also after ctx has
// ended. Its time limit begins again whenever its lane has got another response.
func (u *uploadLanes) send(ctx context.Context, turn *partTurn, request *partMessage) error {
	client, l := u.client, turn.lane
	if wait := client.pauseLeft(request.method); wait > 0 {
		u.release(turn, false)
		return errpolicy.PausedError{Wait: wait}
	}
	var response tg.BoolBox
	done, responses := make(chan error, 1), l.responses.Load()
	finish := func(err error) {
		if err == nil { // after a lost connection, gotd may still be decoding the response
			if _, saved := response.Bool.(*tg.BoolTrue); !saved {
				err = errNoResponse
			}
		}
		client.rememberWait(request.method, err) // before the window admits the next part
		u.release(turn, err == nil)
		done <- err
	}
	watch := watchProgress(turn.timeout, func() bool {
		before := responses
		responses = l.responses.Load()
		return responses != before
	}, func() { u.timedOut(turn) })
	if err := l.send(request, &response, func(err error) { watch.stop(); finish(err) }); err != nil {
		watch.stop()
		finish(err)
	}
	select {
	case err := <-done:
		return err
	case <-ctx.Done():
		return ctx.Err()
	}
}

// progressWatch is the time limit of a part.
type progressWatch struct {
	mu    sync.Mutex
	timer *time.Timer // nil = stopped
}

// watchProgress calls expired after a timeout in which there was no progress, and at the latest after the timeout
// in which uploadPingTimeout ends.
func watchProgress(timeout time.Duration, progressed func() bool, expired func()) *progressWatch {
	w, end := &progressWatch{}, time.Now().Add(uploadPingTimeout)
	w.mu.Lock()
	defer w.mu.Unlock()
	w.timer = time.AfterFunc(timeout, func() {
		w.mu.Lock()
		defer w.mu.Unlock()
		switch {
		case w.timer == nil:
		case progressed() && time.Now().Before(end):
			w.timer.Reset(timeout)
		default:
			expired()
		}
	})
	return w
}

func (w *progressWatch) stop() {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.timer.Stop()
	w.timer = nil
}

// partMessage is the request for a part whose bytes belong to the caller. gotd may encode a request after the caller
// has given up, so the caller withdraws it first.
type partMessage struct {
	method  string
	mu      sync.Mutex
	request bin.Encoder // nil = withdrawn
}

func newPartMessage(request bin.Encoder) *partMessage {
	return &partMessage{method: waitKey(request), request: request}
}

func (m *partMessage) TypeName() string { return m.method }

func (m *partMessage) Encode(b *bin.Buffer) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.request == nil {
		return errors.New("the upload was cancelled")
	}
	return m.request.Encode(b)
}

func (m *partMessage) withdraw() {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.request = nil
}
