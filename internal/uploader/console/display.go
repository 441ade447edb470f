// Package console shows how far the upload command is: with bars on a terminal, and otherwise in plain lines.
package console

import (
	"context"
	"fmt"
	"io"
	"sync"
	"time"

	"github.com/teleplay/teleplay/internal/sleep"
)

const (
	// drawInterval is the time between two pictures on a terminal.
	drawInterval = 250 * time.Millisecond
	// statusInterval is the time between two lines about the whole queue elsewhere.
	statusInterval = 30 * time.Second
)

// Display writes all output of the command. Several goroutines may use it at once.
type Display struct {
	out      io.Writer
	terminal bool

	mu   sync.Mutex
	bars *bars // nil = none are shown
}

// New returns a display. terminal says whether out is one.
func New(out io.Writer, terminal bool) *Display { return &Display{out: out, terminal: terminal} }

// Printf prints one line, above the bars. The arguments may contain any text.
func (d *Display) Printf(format string, args ...any) {
	d.mu.Lock()
	defer d.mu.Unlock()
	line := Printable(fmt.Sprintf(format, args...)) + "\n"
	if d.bars == nil || !d.bars.print(line) {
		io.WriteString(d.out, line)
	}
}

// Run shows the state of a queue until ctx ends. speed returns the bytes per second; 0 = unknown.
func (d *Display) Run(ctx context.Context, q *Queue, speed func() float64) {
	if !d.terminal {
		for last := ""; sleep.For(ctx, statusInterval) == nil; {
			if s := q.status(speed()); s.busy && s.text != last {
				last = s.text
				d.Printf("%s", s.text)
			}
		}
		return
	}
	d.locked(func() { d.bars = newBars(d.out) })
	defer d.locked(func() {
		d.bars.close()
		d.bars = nil
	})
	for sleep.For(ctx, drawInterval) == nil {
		d.locked(func() { d.bars.draw(q.status(speed())) })
	}
}

func (d *Display) locked(f func()) {
	d.mu.Lock()
	defer d.mu.Unlock()
	f()
}
