package library

import (
	"archive/zip"
	"bytes"
	"context"
	"io"
	"io/fs"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/access"
	"github.com/teleplay/teleplay/internal/access/limits"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// zeroStream is a Stream of zeros.
type zeroStream struct {
	Stream
	left int64
}

func (*zeroStream) Ready(context.Context) error { return nil }
func (*zeroStream) Close() error                { return nil }

func (s *zeroStream) Read(p []byte) (int, error) {
	if p = p[:min(int64(len(p)), s.left)]; len(p) == 0 {
		return 0, io.EOF
	}
	clear(p)
	s.left -= int64(len(p))
	return len(p), nil
}

// sparseFile keeps only the writes that have other bytes than zeros.
type sparseFile struct {
	size   int64
	writes map[int64][]byte
}

func (f *sparseFile) Write(p []byte) (int, error) {
	if bytes.Count(p, []byte{0}) < len(p) {
		f.writes[f.size] = bytes.Clone(p)
	}
	f.size += int64(len(p))
	return len(p), nil
}

func (f *sparseFile) ReadAt(p []byte, offset int64) (int, error) {
	clear(p)
	for at, b := range f.writes {
		if at < offset+int64(len(p)) && offset < at+int64(len(b)) {
			copy(p[max(0, at-offset):], b[max(0, offset-at):])
		}
	}
	return len(p), nil
}

// The size of the first file and the offset of the second do not fit into 32 bits.
func TestArchiveWithAFileAbove4GiB(t *testing.T) {
	needs.Soak(t)
	open := func(_ string, _ teleplay.File, r teleplay.Range) Stream { return &zeroStream{left: r.Length} }
	noLeader := func(context.Context, string, []byte, any) error { return access.ErrNoLeader }
	streams := NewStreams(open, access.New(access.Options{Now: time.Now, CallLeader: noLeader}), limits.New(limits.Options{}, time.Now))
	files := []teleplay.File{{Name: "Film.mkv", Size: 4<<30 + 5}, {Name: "Film.srt", Size: 7}}
	transfer, err := streams.Begin(access.Viewer{}, "", func() {}, files[0])
	if err != nil {
		t.Fatal(err)
	}
	out := &sparseFile{writes: map[int64][]byte{}}
	if _, err := io.Copy(out, transfer.Archive(t.Context(), files, nil, nil)); err != nil {
		t.Fatal(err)
	}
	archive, err := zip.NewReader(out, out.size)
	if err != nil {
		t.Fatal(err)
	}
	film, err := archive.Open("Film.mkv")
	if err != nil {
		t.Fatal(err)
	}
	if n, err := io.Copy(io.Discard, film); n != 4<<30+5 || err != nil { // the reader also compares the checksum
		t.Errorf("the film has %d bytes, error %v", n, err)
	}
	if b, err := fs.ReadFile(archive, "Film.srt"); len(b) != 7 || err != nil {
		t.Errorf("the file after it has %d bytes, error %v", len(b), err)
	}
}
