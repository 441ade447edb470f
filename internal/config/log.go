package config

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// NewLog returns a logger that writes to w. format is text or json. If w fails or blocks, log lines
// are lost, but the program continues.
func NewLog(w io.Writer, level slog.Level, format string) *slog.Logger {
	o := &slog.HandlerOptions{Level: level, ReplaceAttr: addHint}
	w = &lossyWriter{w: w, busy: make(chan struct{}, 1)}
	if format == "json" {
		return slog.New(slog.NewJSONHandler(w, o))
	}
	return slog.New(slog.NewTextHandler(w, o))
}

// addHint adds the attribute hint to a log line that has an error with a hint. The hint says what
// the operator can do.
func addHint(_ []string, a slog.Attr) slog.Attr {
	err, _ := a.Value.Any().(error)
	if e := (*teleplay.Error)(nil); errors.As(err, &e) && e.Hint != "" {
		return slog.Attr{Value: slog.GroupValue(slog.String(a.Key, err.Error()), slog.String("hint", e.Hint))}
	}
	return a
}

// maxLineWait is how long a call of the logger waits until its line is written. After that, the
// line is written in the background.
const maxLineWait = 100 * time.Millisecond

// lossyWriter writes log lines to w. It drops further lines while w is still writing an earlier
// one: otherwise a pipe that nobody reads would block the node. Only one goroutine at a time may
// call Write; slog's handlers ensure that.
type lossyWriter struct {
	w    io.Writer
	busy chan struct{} // the channel contains a value while a goroutine writes a log line
	lost int           // number of log lines that were dropped since the last written line
}

func (w *lossyWriter) Write(line []byte) (int, error) {
	select {
	case w.busy <- struct{}{}:
	default:
		w.lost++
		return len(line), nil
	}
	text := bytes.Clone(line)
	if w.lost > 0 {
		text = append(fmt.Appendf(nil, "(%d log lines were lost here)\n", w.lost), text...)
		w.lost = 0
	}
	done := make(chan struct{})
	go func() {
		_, _ = w.w.Write(text) // ignore the error: the log is the only place where it could be reported
		<-w.busy
		close(done)
	}()
	select {
	case <-done:
	case <-time.After(maxLineWait):
	}
	return len(line), nil
}
