package node

import (
	"errors"
	"maps"
	"time"

	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// missingTime is how long an engine remembers that a file is missing in Telegram.
const missingTime = time.Minute

// missingFile records that a file is missing in Telegram. The beginning of the file may still be
// cached. Without this record each stream would begin with the cached bytes and then break off, and
// the player would not learn why.
type missingFile struct {
	err   error
	chunk teleplay.ChunkID // the chunk whose fetch has failed last
	until time.Time
	// copy is the latest address of ours with which the file was opened. Another one means that it was posted again.
	copy posts.Address
}

// preferMissing corrects the error of a download. Telegram says only that a channel is closed, but the library may know
// that the file is missing, as after a move. Then it does not help to wait.
func preferMissing(f teleplay.File, err error) error {
	if attach.IsUnavailable(err) && !f.Missing.IsZero() {
		return teleplay.Fail(teleplay.ErrNotFound, "file_missing", "Telegram no longer has this file.")
	}
	return err
}

// noteMissing is called when a fetch has failed with err. If err says that the file is missing in
// Telegram, noteMissing remembers that for missingTime. The caller must hold Engine.mu.
func (e *Engine) noteMissing(id teleplay.ChunkID, err error) {
	var reason *teleplay.Error
	if !errors.As(err, &reason) || reason.Code != "file_missing" {
		return
	}
	now, before := time.Now(), e.missing[id.Key()]
	maps.DeleteFunc(e.missing, func(_ posts.Key, f missingFile) bool { return now.After(f.until) })
	e.missing[id.Key()] = missingFile{err, id, now.Add(missingTime), before.copy}
}

// missingError returns the error that noteMissing has recorded within missingTime for a chunk in a range of a file.
// It returns nil if there is none, if a node has that chunk by now, or if the post has a new address.
func (e *Engine) missingError(f teleplay.File, r teleplay.Range) error {
	e.mu.Lock()
	defer e.mu.Unlock()
	start := int64(0) // of the post in the file
	for _, s := range f.Posts() {
		m, ok := e.missing[s.Key()]
		if a := s.Address; ok && !a.IsZero() && !a.Attached && a != m.copy {
			m = missingFile{copy: a}
			e.missing[s.Key()] = m
		}
		from, to := teleplay.Range{Start: r.Start - start, Length: r.Length}.Trim(m.chunk)
		start += s.Size
		if !ok || from == to || r.Start >= start || !time.Now().Before(m.until) {
			continue
		}
		if _, cached := e.cache.Peek(m.chunk); !cached && !e.isStored(m.chunk) {
			return m.err
		}
	}
	return nil
}
