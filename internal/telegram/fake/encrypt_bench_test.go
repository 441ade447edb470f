package fake

import (
	"crypto/rand"
	"testing"

	"github.com/gotd/td/proto"
	"github.com/gotd/td/tg"
)

// BenchmarkAnswer measures the time and memory that the server needs to encode and encrypt a
// response with 1 MiB of a file.
func BenchmarkAnswer(b *testing.B) {
	s := newWithoutWorld(Options{}.withDefaults())
	k, err := s.keyring.newLoggedIn(2, 1)
	if err != nil {
		b.Fatal(err)
	}
	ss := k.session(1, s)
	file := &tg.UploadFile{Type: &tg.StorageFileUnknown{}, Bytes: make([]byte, 1<<20)}
	b.SetBytes(1 << 20)
	b.ReportAllocs()
	for b.Loop() {
		plain := ss.encode(1, file)
		f, err := s.frames.encrypt(rand.Reader, &k.key, ss.nextHead(proto.MessageServerResponse, true), plain)
		if err != nil {
			b.Fatal(err)
		}
		intermediate{}.seal(f.buf)
		s.frames.put(f)
	}
}
