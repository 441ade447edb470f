package main

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"net/netip"
	"time"

	"golang.org/x/sys/unix"
)

// fastViewers do what load.run does, in one loop of system calls without Go's scheduler. They take bytes faster than
// the server sends them, so the server also pays for waking them.
type fastViewers struct {
	load
	target
	epoll   int
	viewers []fastViewer
}

type fastViewer struct {
	socket int
	began  time.Time
	head   []byte // the beginning of the response
	left   int64  // bytes of the body; -1 = none has arrived yet
}

// connectFast opens the connections of fast viewers, which stay open until ctx ends.
func (l load) connectFast(ctx context.Context, t target) (runLoad, error) {
	address, err := netip.ParseAddrPort(t.address)
	if err != nil {
		return nil, err
	}
	f := &fastViewers{load: l, target: t}
	if f.epoll, err = unix.EpollCreate1(unix.EPOLL_CLOEXEC); err != nil {
		return nil, err
	}
	context.AfterFunc(ctx, func() { unix.Close(f.epoll) })
	for i := range l.viewers {
		socket, err := unix.Socket(unix.AF_INET, unix.SOCK_STREAM|unix.SOCK_CLOEXEC, 0)
		if err != nil {
			return nil, err
		}
		context.AfterFunc(ctx, func() { unix.Close(socket) })
		if err := errors.Join(
			unix.Bind(socket, &unix.SockaddrInet4{Addr: netip.MustParseAddr(t.renoSource).As4()}),
			unix.Connect(socket, &unix.SockaddrInet4{Addr: address.Addr().As4(), Port: int(address.Port())}),
			unix.EpollCtl(f.epoll, unix.EPOLL_CTL_ADD, socket, &unix.EpollEvent{Events: unix.EPOLLIN, Fd: int32(i)}),
		); err != nil {
			return nil, err
		}
		f.viewers = append(f.viewers, fastViewer{socket: socket, head: make([]byte, 0, 4096)})
	}
	return f.run, nil
}

func (f *fastViewers) run(duration time.Duration, seed uint32) (firstBytes sample, err error) {
	random, end := rand.New(rand.NewPCG(uint64(seed), 0)), time.Now().Add(duration)
	for i := range f.viewers {
		if err := f.request(&f.viewers[i], random); err != nil {
			return nil, err
		}
	}
	events := make([]unix.EpollEvent, len(f.viewers))
	for active := len(f.viewers); active > 0; {
		n, err := unix.EpollWait(f.epoll, events, int(waitTimeout.Milliseconds()))
		if errors.Is(err, unix.EINTR) {
			continue
		}
		if n <= 0 {
			return nil, cmp.Or(err, errors.New("the server did not respond in time"))
		}
		for _, event := range events[:n] {
			v := &f.viewers[event.Fd]
			waited := v.left < 0
			if err := v.receive(f.length); err != nil {
				return nil, err
			}
			if waited && v.left >= 0 {
				firstBytes = append(firstBytes, ms(time.Since(v.began)))
			}
			if v.left != 0 {
				continue
			}
			if time.Now().After(end) {
				active--
			} else if err := f.request(v, random); err != nil {
				return nil, err
			}
		}
	}
	return firstBytes, nil
}

func (f *fastViewers) request(v *fastViewer, random *rand.Rand) error {
	v.began, v.head, v.left = time.Now(), v.head[:0], -1
	_, err := unix.Write(v.socket, f.appendRequest(v.head, random.Int64N(f.size/f.length)*f.length, f.length))
	return err
}

// receive takes what has arrived of a response with a body of this length.
func (v *fastViewer) receive(length int64) error {
	into, flags := v.head[len(v.head):cap(v.head)], 0
	if v.left >= 0 {
		into, flags = discarded[:min(v.left, int64(len(discarded)))], unix.MSG_TRUNC
	}
	n, _, err := unix.Recvfrom(v.socket, into, flags)
	if n <= 0 {
		return cmp.Or(err, io.ErrUnexpectedEOF)
	}
	if v.left >= 0 {
		v.left -= int64(n)
		return nil
	}
	v.head = v.head[:len(v.head)+n]
	headers, body, _ := bytes.Cut(v.head, []byte("\r\n\r\n"))
	if len(body) == 0 {
		return nil
	}
	if !bytes.HasPrefix(headers, []byte("HTTP/1.1 206")) {
		return fmt.Errorf("the server responded with %.40q", headers)
	}
	v.left = length - int64(len(body))
	return nil
}
