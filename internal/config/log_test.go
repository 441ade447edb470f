package config

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// TestBlockedLog checks a log whose output nobody reads for a while. It must delay the program only
// once and only for a short time. Later the log must say how many lines are missing.
func TestBlockedLog(t *testing.T) {
	needs.RaceDetector(t)
	synctest.Test(t, func(t *testing.T) {
		r, w := io.Pipe()
		log, started := NewLog(w, 0, "text"), time.Now()
		for i := range 1000 {
			log.Info("test line", "n", i)
		}
		if took := time.Since(started); took > time.Second {
			t.Errorf("writing 1000 lines that nobody reads took %v", took)
		}
		read := make(chan string)
		go func() {
			b, _ := io.ReadAll(r)
			read <- string(b)
		}()
		synctest.Wait()
		log.Info("test line", "n", 1000)
		_ = w.Close()
		lines := strings.Split(strings.TrimSpace(<-read), "\n")
		if len(lines) != 3 || !strings.HasSuffix(lines[0], "n=0") || !strings.Contains(lines[1], "999 log lines") || !strings.HasSuffix(lines[2], "n=1000") {
			t.Errorf("the log is %q, want the first line, a line about 999 lost lines, and the last line", lines)
		}
	})
}

func TestLogShowsHints(t *testing.T) {
	for format, want := range map[string]string{"text": `err="save: gone" hint="buy a disk"`, "json": `"err":"save: gone","hint":"buy a disk"`} {
		var b bytes.Buffer
		NewLog(&b, 0, format).Warn("test line", "err", fmt.Errorf("save: %w", &teleplay.Error{Kind: errors.New("gone"), Hint: "buy a disk"}))
		if !strings.Contains(b.String(), want) {
			t.Errorf("the log in the format %s does not show the error with its hint: %s", format, b.String())
		}
	}
}
