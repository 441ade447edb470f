package node

import (
	"errors"
	"maps"
	"time"

	"github.com/teleplay/teleplay"
)

// missingTime is how long an engine remembers that a file is missing in Telegram.
const missingTime = time.Minute

// missingFile records that a file is missing in Telegram. The beginning of the file may still be
// cached. Without this record each stream would begin with the cached bytes and then break off, and
// the player would not learn why.
type missingFile struct {
	err   error
	until time.Time
}

// noteMissing is called when a fetch has failed with err. If err says that the file is missing in
// Telegram, noteMissing remembers that for missingTime. The caller must hold Engine.mu.
func (e *Engine) noteMissing(message int32, err error) {
	var reason *teleplay.Error
	if !errors.As(err, &reason) || reason.Code != "file_missing" {
		return
	}
	now := time.Now()
	maps.DeleteFunc(e.missing, func(_ int32, f missingFile) bool { return now.After(f.until) })
	e.missing[message] = missingFile{err, now.Add(missingTime)}
}

// missingError returns the error that noteMissing has recorded for any post of a file.
// It returns nil if there is none, or if it is older than missingTime.
func (e *Engine) missingError(f teleplay.File) error {
	e.mu.Lock()
	defer e.mu.Unlock()
	for _, s := range f.Posts() {
		if m, ok := e.missing[s.Message]; ok && time.Now().Before(m.until) {
			return m.err
		}
	}
	return nil
}
