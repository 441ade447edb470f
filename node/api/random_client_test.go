package api_test

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"net"
	"net/http"
	"strings"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// randomClient requests random parts of films, disconnects at random moments, and checks the bytes
// of the films that it reads.
type randomClient struct {
	*rand.Rand
	addr, token string
	films       []teleplay.File
	content     map[int32][]byte // correct bytes of each film, by the ID of the film's message in the storage channel
	checked     int64            // number of received bytes that this client has compared with the correct ones
}

// run opens a number of connections, one after the other, and does something random on each. After
// each connection it reads a little more from a slow stream that stays open.
func (c *randomClient) run(turns int) error {
	slow, err := c.dial()
	if err != nil {
		return err
	}
	defer slow.Close()
	// a small buffer, so that the server must wait for this client; a buffer that is smaller than a segment of the
	// loopback interface would slow the test by seconds
	_ = slow.SetReadBuffer(128 << 10)
	film := c.part(3 << 20)
	if err := errors.Join(slow.send(film), slow.readHeaders(film)); err != nil {
		return fmt.Errorf("read a film slowly: %w", err)
	}
	actions := map[int]func(*clientConn) error{0: c.seek, 1: c.readTwice, 2: c.pipeline, 3: c.disconnect, 4: c.disconnect}
	for range turns {
		l, err := c.dial()
		if err != nil {
			return err
		}
		if err := errors.Join(actions[c.IntN(len(actions))](l), l.Close(), slow.readBytes(&film, c.Int64N(64<<10))); err != nil {
			return err
		}
	}
	return nil
}

// seek requests parts of films at random positions, one after the other, on the same connection.
func (c *randomClient) seek(l *clientConn) error {
	for range 1 + c.IntN(4) {
		if err := l.readPart(c.part(800 << 10)); err != nil {
			return fmt.Errorf("seek: %w", err)
		}
	}
	return nil
}

func (c *randomClient) readTwice(l *clientConn) error {
	p := c.part(800 << 10)
	if err := errors.Join(l.readPart(p), l.readPart(p)); err != nil {
		return fmt.Errorf("read the same part of a film twice: %w", err)
	}
	return nil
}

// pipeline sends two or three requests at once and then reads their responses.
func (c *randomClient) pipeline(l *clientConn) error {
	parts := []filePart{c.part(800 << 10), c.part(100), c.part(800 << 10)}[c.IntN(2):]
	err := l.send(parts...)
	for _, p := range parts {
		if err == nil {
			err = l.readHeaders(p)
		}
		if err == nil {
			err = l.readBytes(&p, p.to-p.from)
		}
	}
	if err != nil {
		return fmt.Errorf("send %d requests at once: %w", len(parts), err)
	}
	return nil
}

// disconnect closes or resets the connection before, during or after the request, the response
// headers or the body.
func (c *randomClient) disconnect(l *clientConn) error {
	if c.IntN(2) == 0 {
		_ = l.SetLinger(0)
	}
	p, err := c.part(3<<20), error(nil)
	switch c.IntN(4) {
	case 0:
		text := l.request(p)
		_, err = io.WriteString(l, text[:c.IntN(len(text))])
	case 1:
		err = l.send(p)
	case 2:
		if err = l.send(p); err == nil {
			_, err = l.ReadByte()
		}
	case 3:
		if err = errors.Join(l.send(p), l.readHeaders(p)); err == nil {
			err = l.readBytes(&p, c.Int64N(p.to-p.from+1))
		}
	}
	if err != nil {
		return fmt.Errorf("disconnect: %w", err)
	}
	return nil
}

// filePart is a range of a film that has not been read yet.
type filePart struct {
	film     teleplay.File
	from, to int64
}

func (c *randomClient) part(longest int64) filePart {
	f := c.films[c.IntN(len(c.films))]
	from := c.Int64N(f.Size)
	return filePart{f, from, min(from+1+c.Int64N(longest), f.Size)}
}

// clientConn is one connection of a randomClient.
type clientConn struct {
	*net.TCPConn
	*bufio.Reader
	c *randomClient
}

func (l *clientConn) Read(b []byte) (int, error) { return l.Reader.Read(b) }

func (c *randomClient) dial() (*clientConn, error) {
	conn, err := net.Dial("tcp", c.addr)
	if err != nil {
		return nil, err
	}
	_ = conn.SetDeadline(time.Now().Add(wait.Limit))
	return &clientConn{conn.(*net.TCPConn), bufio.NewReader(conn), c}, nil
}

func (l *clientConn) request(p filePart) string {
	return fmt.Sprintf("GET /api/stream/%d HTTP/1.1\r\nHost: films.test\r\nAuthorization: Bearer %s\r\nRange: bytes=%d-%d\r\n\r\n",
		p.film.ID, l.c.token, p.from, p.to-1)
}

// send requests these parts of films, all in one write.
func (l *clientConn) send(parts ...filePart) error {
	var text strings.Builder
	for _, p := range parts {
		text.WriteString(l.request(p))
	}
	_, err := io.WriteString(l, text.String())
	return err
}

// readHeaders reads the response headers for a part and checks them.
func (l *clientConn) readHeaders(p filePart) error {
	res, err := http.ReadResponse(l.Reader, nil)
	if err != nil {
		return err
	}
	want := fmt.Sprintf("bytes %d-%d/%d", p.from, p.to-1, p.film.Size)
	if got := res.Header.Get("Content-Range"); res.StatusCode != 206 || got != want || res.ContentLength != p.to-p.from {
		return fmt.Errorf("the response for a part of a film has status %d, Content-Range %q and %d bytes, want status 206 and Content-Range %q",
			res.StatusCode, got, res.ContentLength, want)
	}
	return nil
}

// readBytes reads at most n further bytes of the response for p, a range of a film, and checks
// them.
func (l *clientConn) readBytes(p *filePart, n int64) error {
	b := make([]byte, min(n, p.to-p.from))
	if _, err := io.ReadFull(l.Reader, b); err != nil {
		return err
	}
	if !bytes.Equal(b, l.c.content[p.film.Message][p.from:][:len(b)]) {
		return fmt.Errorf("the client got wrong bytes among the next %d from offset %d of film %d", len(b), p.from, p.film.ID)
	}
	p.from += int64(len(b))
	l.c.checked += int64(len(b))
	return nil
}

func (l *clientConn) readPart(p filePart) error {
	if err := errors.Join(l.send(p), l.readHeaders(p)); err != nil {
		return err
	}
	return l.readBytes(&p, p.to-p.from)
}
