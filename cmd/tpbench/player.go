package main

import (
	"context"
	"net/http"
	"time"

	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// playerKind says how a player behaves.
type playerKind struct {
	name    string
	buffer  time.Duration // how much of the film the player reads ahead of the picture
	reports bool          // true = it reports its position; false = it has only a ticket
}

// appPlayer behaves like the web app, and ticketPlayer like VLC.
var (
	appPlayer    = playerKind{"an app that reports progress", 30 * time.Second, true}
	ticketPlayer = playerKind{"a player with only a ticket", 2 * time.Second, false}
)

const (
	// startBuffer is how much of the film a player needs before it shows the first picture.
	startBuffer = time.Second
	// reportInterval is how often the web app reports its position.
	reportInterval = 10 * time.Second
)

// player plays a film from its beginning in real time, and compares each byte. Read the fields
// from startedAfter on only after play has returned.
type player struct {
	playerKind
	node   *nodeProcess
	viewer int
	film   video
	delay  time.Duration // how long the player waits before it opens the film

	startedAfter time.Duration // from the request to the first picture
	stalls       int           // how often the picture stood because the buffer was empty
	position     time.Duration
}

// play plays until ctx or the film ends.
func (p *player) play(ctx context.Context) error {
	err := p.readInRealTime(ctx)
	if ctx.Err() == nil {
		return err
	}
	return nil
}

func (p *player) readInRealTime(ctx context.Context) (err error) {
	if err := sleep.For(ctx, p.delay); err != nil {
		return err
	}
	file := p.film.libraryFile
	if !p.reports {
		if file, err = p.node.withTicket(ctx, file); err != nil {
			return err
		}
	}
	began := time.Now()
	conn, err := p.node.openViewer(ctx, p.viewer, file, 0, file.size)
	if err != nil {
		return err
	}
	defer conn.Close()
	// Without this limit, the kernel's buffer would hide stalls of many seconds.
	if err := conn.SetReadBuffer(256 << 10); err != nil {
		return err
	}
	if err := conn.readAndCompare(p.film.offset(startBuffer)); err != nil {
		return err
	}
	p.startedAfter = time.Since(began)
	for last, reported := time.Now(), time.Now(); err == nil && conn.offset < file.size; {
		buffered := p.film.position(conn.offset)
		switch {
		case p.reports && time.Since(reported) >= reportInterval:
			reported = time.Now()
			progress := jsonObject{"position": p.position.Seconds(), "duration": p.film.duration.Seconds()}
			err = p.node.call(ctx, http.MethodPut, "/api/files/"+p.film.id+"/progress", progress, nil)
		case buffered < p.position+p.buffer:
			err = conn.readAndCompare(64 << 10)
		default:
			err = sleep.For(ctx, 50*time.Millisecond)
		}
		now := time.Now()
		p.position += now.Sub(last)
		last = now
		if p.position > buffered {
			p.position = buffered
			p.stalls++
		}
	}
	return err
}

// patience is how long a viewer waits for each MiB while Telegram is cut off. A MiB of an episode
// plays for 1.7 s, so a node that needs longer cannot play it.
const patience = 1500 * time.Millisecond

// available reads a range of a file at full speed, until the node fails or needs longer than patience
// for a MiB. It returns how many bytes it has read.
func (n *nodeProcess) available(ctx context.Context, viewer int, f *libraryFile, from, to int64) int64 {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	timer := time.AfterFunc(patience, cancel)
	defer timer.Stop()
	conn, err := n.openViewer(ctx, viewer, f, from, f.size)
	if err != nil {
		return 0
	}
	defer conn.Close()
	for conn.offset < to && conn.readAndCompare(min(teleplay.ChunkSize, to-conn.offset)) == nil {
		timer.Reset(patience)
	}
	return conn.offset - from
}
