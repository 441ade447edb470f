package ring

import (
	"bytes"
	"context"
	"log/slog"
	"time"

	"github.com/teleplay/teleplay/internal/recent"
)

// Messages of memberlist of the same kind are logged above level debug at most once in
// repeatInterval, because memberlist repeats some messages for each packet.
const repeatInterval = time.Minute

// logWriter forwards the log of the gossip library memberlist; each call of Write is one line. It
// lowers the level of errors to warning and that of warnings to info, because memberlist repairs
// most of these problems by itself.
type logWriter struct {
	log *slog.Logger
	// logged has the kinds of messages that were just logged above level debug. The kind is the beginning of the text.
	logged recent.Map[string, bool]
}

func (w *logWriter) Write(line []byte) (int, error) {
	text := line
	level := slog.LevelDebug
	if _, after, ok := bytes.Cut(line, []byte("] ")); ok {
		text = after
		switch {
		case bytes.Contains(line[:len(line)-len(after)], []byte("[ERR")):
			level = slog.LevelWarn
		case bytes.Contains(line[:len(line)-len(after)], []byte("[WARN")):
			level = slog.LevelInfo
		}
	}
	text = bytes.TrimSpace(bytes.TrimPrefix(text, []byte("memberlist: ")))
	text = text[:min(len(text), 300)] // some log messages of memberlist are very long, because they contain all data of a node
	if level > slog.LevelDebug {
		kind := string(text[:min(len(text), 20)])
		if w.logged.Get(kind) {
			level = slog.LevelDebug
		} else {
			w.logged.PutFor(kind, true, repeatInterval)
		}
	}
	w.log.Log(context.Background(), level, "message of the gossip library", "text", string(text))
	return len(line), nil
}
