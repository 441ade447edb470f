package library

import (
	"bytes"
	"io"

	"github.com/teleplay/teleplay/internal/media/filmindex"
	"github.com/teleplay/teleplay/internal/media/position"
)

// Changes replace bytes of a file while it is sent. The file keeps its size.
type Changes struct {
	Audio     []filmindex.Patch // choose the sound track
	Positions position.Patches  // from Streams.HidePositions
}

func (c Changes) touch(at, n int64) bool {
	for _, p := range c.Audio {
		if p.At < at+n && p.At+int64(len(p.Bytes)) > at {
			return true
		}
	}
	return c.Positions.Touch(at, n)
}

func (c Changes) apply(b []byte, at int64) {
	for _, p := range c.Audio {
		p.Apply(b, at)
	}
	c.Positions.Apply(b, at)
}

// patchedStream is a Stream in which some bytes are replaced. It has only the methods of Stream, and its writer only those
// of node.Pauser, so the kernel never sends a file of the cache past it.
type patchedStream struct {
	Stream
	changes Changes
	at      int64 // the offset in the file of the next byte
}

func (s *patchedStream) Read(p []byte) (int, error) {
	n, err := s.Stream.Read(p)
	s.changes.apply(p[:n], s.at)
	s.at += int64(n)
	return n, err
}

func (s *patchedStream) WriteTo(w io.Writer) (int64, error) {
	write := s.patching(w.Write)
	if p, ok := w.(interface{ Resume([]byte) (int, error) }); ok {
		return s.Stream.WriteTo(pausingWriter{write, s.patching(p.Resume)})
	}
	return s.Stream.WriteTo(write)
}

// patching returns a write that replaces the bytes. It changes only copies, because it gets the chunks of the cache.
func (s *patchedStream) patching(write writeFunc) writeFunc {
	return func(b []byte) (int, error) {
		if s.changes.touch(s.at, int64(len(b))) {
			b = bytes.Clone(b)
			s.changes.apply(b, s.at)
		}
		n, err := write(b)
		s.at += int64(n)
		return n, err
	}
}

type writeFunc func([]byte) (int, error)

func (f writeFunc) Write(b []byte) (int, error) { return f(b) }

// pausingWriter is a node.Pauser.
type pausingWriter struct {
	writeFunc
	resume writeFunc
}

func (w pausingWriter) Resume(b []byte) (int, error) { return w.resume(b) }
