package httpbody

import (
	"bytes"
	"errors"
	"io"
	"slices"
	"sync"

	"github.com/teleplay/teleplay/internal/media/subtitle"
)

// maxUnreadSubtitles is how many bytes of converted subtitles may wait for their clients.
const maxUnreadSubtitles = 4 * subtitle.MaxSize

var errSubtitleDropped = errors.New("the client has read a subtitle too slowly, and other clients needed the memory")

// Subtitles keeps converted subtitles until their clients have read them. When they need more than
// maxUnreadSubtitles, it ends the responses whose clients have read nothing for the longest time. So
// nobody waits for a slow client. The zero value is ready, and any goroutine may use it.
type Subtitles struct {
	mu    sync.Mutex
	open  map[*subtitleBody]struct{}
	size  int   // bytes of all open bodies
	clock int64 // counts new bodies and reads
}

// subtitleBody is the body of one response. fasthttp closes it when the response has ended.
type subtitleBody struct {
	all *Subtitles // its mutex guards the other fields

	text   *bytes.Reader // nil = closed or dropped
	usedAt int64         // value of all.clock at the last read
}

// Add returns a body with a copy of text.
func (s *Subtitles) Add(text []byte) io.ReadCloser {
	b := &subtitleBody{all: s, text: bytes.NewReader(slices.Clone(text))} // text may have much unused capacity
	s.mu.Lock()
	defer s.mu.Unlock()
	for len(s.open) > 0 && s.size+len(text) > maxUnreadSubtitles {
		s.slowest().drop()
	}
	if s.open == nil {
		s.open = map[*subtitleBody]struct{}{}
	}
	s.open[b] = struct{}{}
	s.size += len(text)
	b.markUsed()
	return b
}

func (s *Subtitles) slowest() (found *subtitleBody) {
	for b := range s.open {
		if found == nil || b.usedAt < found.usedAt {
			found = b
		}
	}
	return found
}

func (b *subtitleBody) Read(p []byte) (int, error) {
	b.all.mu.Lock()
	defer b.all.mu.Unlock()
	if b.text == nil {
		return 0, errSubtitleDropped
	}
	b.markUsed()
	return b.text.Read(p)
}

func (b *subtitleBody) Close() error {
	b.all.mu.Lock()
	defer b.all.mu.Unlock()
	b.drop()
	return nil
}

func (b *subtitleBody) markUsed() {
	b.all.clock++
	b.usedAt = b.all.clock
}

func (b *subtitleBody) drop() {
	if b.text != nil {
		delete(b.all.open, b)
		b.all.size -= int(b.text.Size())
		b.text = nil
	}
}
