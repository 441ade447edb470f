package telegram

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/gotd/td/bin"
	"github.com/gotd/td/mtproto"
	"github.com/gotd/td/tg"

	"github.com/teleplay/teleplay/internal/telegram/internal/errpolicy"
)

// Invoke sends a request in the main session of the lane's auth key, and waits up to callTimeout (10 s) for the
// response, or longer for a step of an upload. If another lane becomes the main session meanwhile, it sends the request
// there. It implements tg.Invoker.
func (l *lane) Invoke(ctx context.Context, request bin.Encoder, response bin.Decoder) error {
	sessions, timer := &l.connector.Keys.sessions, time.NewTimer(timeoutOf(request))
	defer timer.Stop()
	// A login is not sent again: it may have succeeded, and Telegram limits logins. The caller first asks whether the key is logged in.
	_, isLogin := request.(*tg.AuthImportBotAuthorizationRequest)
	for {
		main := sessions.laneFor(l)
		err := main.waitUp(ctx, timer.C)
		if err == nil {
			err = errpolicy.ErrClosed
			if sessions.laneFor(l) == main {
				err = main.exchange(ctx, timer.C, request, response)
			}
		}
		if isLogin || errpolicy.GotResponse(err) || !errpolicy.IsConnectionError(err) || ctx.Err() != nil || sessions.laneFor(l) == main {
			return err
		}
	}
}

func timeoutOf(request bin.Encoder) time.Duration {
	var media tg.InputMediaClass
	switch r := request.(type) {
	case *tg.UploadSaveFilePartRequest:
		return uploadTimeout
	case *tg.MessagesUploadMediaRequest:
		media = r.Media
	case *tg.MessagesSendMediaRequest:
		media = r.Media
	case *tg.MessagesEditMessageRequest:
		media = r.Media
	}
	if m, ok := media.(*tg.InputMediaUploadedDocument); ok {
		if f, ok := m.File.(interface{ GetParts() int }); ok {
			return joinTimeout(f.GetParts())
		}
	}
	return callTimeout
}

// call sends a request on the lane and waits for the response. If the lane is not connected, call
// first waits for a connection. It gives up after timeout or when ctx ends. A request that was sent
// then continues in the background and may still write to response.
func (l *lane) call(ctx context.Context, timeout time.Duration, request bin.Encoder, response bin.Decoder) error {
	timer := time.NewTimer(timeout)
	defer timer.Stop()
	if err := l.waitUp(ctx, timer.C); err != nil {
		return err
	}
	return l.exchange(ctx, timer.C, request, response)
}

// waitUp waits until the lane is connected. A nil timeout means no time limit.
func (l *lane) waitUp(ctx context.Context, timeout <-chan time.Time) error {
	l.mu.Lock()
	up := l.up
	l.mu.Unlock()
	select {
	case <-up:
		return nil
	case <-timeout:
		return fmt.Errorf("connect to data centre %d: %w", l.dc, errpolicy.ErrTimeout)
	case <-l.closed.Done():
		return errpolicy.ErrClosed
	case <-ctx.Done():
		return ctx.Err()
	}
}

// exchange sends a request on the lane's present connection and waits for the response.
func (l *lane) exchange(ctx context.Context, timeout <-chan time.Time, request bin.Encoder, response bin.Decoder) error {
	done := make(chan error, 1)
	if err := l.send(request, response, func(err error) { done <- err }); err != nil {
		return err
	}
	select {
	case err := <-done:
		return err
	case <-timeout:
		l.checkAlive(func() {})
		return errpolicy.ErrTimeout
	case <-ctx.Done():
		return ctx.Err()
	}
}

// send sends a request on the lane's present connection and returns at once. done gets the result
// in another goroutine, at the latest when the connection ends, and must not block. If send returns
// an error, the lane is not connected, and done is never called.
func (l *lane) send(request bin.Encoder, response bin.Decoder, done func(error)) error {
	l.mu.Lock()
	conn, endConn := l.conn, l.endConn
	if conn == nil {
		l.mu.Unlock()
		return errpolicy.ErrClosed
	}
	l.calls.Add(1)
	l.pending++
	l.mu.Unlock()
	go func() {
		defer l.calls.Done()
		err := l.invoke(context.Background(), conn, l.onUpdates != nil, request, response)
		if errpolicy.GotResponse(err) {
			l.responses.Add(1)
		}
		if errpolicy.EndsConnection(err) {
			endConn(err)
		}
		done(err)
		l.mu.Lock()
		defer l.mu.Unlock()
		if l.pending--; l.pending == 0 && l.retired {
			l.close()
		}
	}()
	return nil
}

const pingTimeout = 5 * time.Second

// ping measures how long Telegram takes to answer a ping on the lane's present connection. A ping is
// no API call, and Telegram answers it at once. ping returns at once, and done gets the result in another goroutine.
// If ping returns false, the lane is not connected, and done is never called.
func (l *lane) ping(done func(took time.Duration, err error)) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	conn := l.conn
	if conn == nil {
		return false
	}
	l.calls.Go(func() {
		ctx, cancel := context.WithCancel(l.closed) // without a deadline, which could interrupt a write
		defer cancel()
		defer time.AfterFunc(pingTimeout, cancel).Stop()
		began := time.Now()
		err := conn.Ping(ctx)
		done(time.Since(began), err)
	})
	return true
}

// retire closes the lane as soon as it waits for no response any more.
func (l *lane) retire() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.retired = true
	if l.pending == 0 {
		l.close()
	}
}

// withoutUpdates wraps a request so that Telegram does not begin to send updates on the connection
// because of it.
func withoutUpdates(request bin.Encoder) bin.Encoder {
	return &tg.InvokeWithoutUpdatesRequest{Query: encodeOnly{request}}
}

// encodeOnly gives a request the method Decode, which gotd's types require but never call for a
// request that is sent.
type encodeOnly struct{ bin.Encoder }

func (encodeOnly) Decode(*bin.Buffer) error { return errors.ErrUnsupported }

// noUpdatesConn is an MTProto connection whose requests do not make Telegram send updates on it.
type noUpdatesConn struct {
	lane *lane
	conn *mtproto.Conn
}

func (c noUpdatesConn) Invoke(ctx context.Context, request bin.Encoder, response bin.Decoder) error {
	return c.lane.invoke(ctx, c.conn, false, request, response)
}
