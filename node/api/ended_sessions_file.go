package api

import (
	"errors"
	"io/fs"
	"log/slog"
	"maps"
	"time"
)

// The list of ended login sessions is also stored in a file, so that a node that starts while no
// node leads can check tickets. The file is encrypted and authenticated: somebody who can write to
// the file must not be able to remove a session from the list.

const endedAAD = "ended/1"

// saveEndedSessions writes the list of ended login sessions to its file if the file is not up to
// date. If this fails, the next update of the list tries again.
func (s *endedSessions) saveEndedSessions() {
	s.mu.Lock()
	saved := s.saved
	s.mu.Unlock()
	if saved { // if the list of ended login sessions has not changed, saveEndedSessions does not wait for another call that is writing the file
		return
	}
	s.fileMu.Lock() // only one call writes to the file at a time, so that an older list of ended login sessions never replaces a newer one
	defer s.fileMu.Unlock()
	s.mu.Lock()
	ended := maps.Clone(s.endedAt)
	saved, s.saved = s.saved, true
	s.mu.Unlock()
	if saved || s.filePath == "" || len(s.keys()) == 0 {
		return
	}
	if err := s.keys().writeFile(s.filePath, endedAAD, ended); err != nil {
		s.log.Warn("saving the list of ended login sessions failed, retrying", slog.Any("err", err))
		s.markUnsaved()
	}
}

// loadEndedSessions reads the list of ended login sessions from its file. It ignores a file that is
// damaged or was encrypted with an unknown JWT_SECRET.
func (s *endedSessions) loadEndedSessions() {
	if s.filePath == "" {
		return
	}
	ended := map[int32]time.Time{}
	err := s.keys().readFile(s.filePath, endedAAD, &ended)
	if errors.Is(err, fs.ErrNotExist) {
		return
	}
	if err != nil {
		s.log.Warn("saved list of ended login sessions cannot be read, ignoring it", slog.Any("err", err))
		return
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.endedAt, s.loaded = ended, true
}
