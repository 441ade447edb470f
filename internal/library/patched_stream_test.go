package library

import (
	"bytes"
	"io"
	"testing"

	"github.com/teleplay/teleplay/internal/media/filmindex"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/node"
)

// cachedStream writes its chunk as node.Reader does.
type cachedStream struct {
	Stream
	chunk []byte
}

func (s cachedStream) WriteTo(w io.Writer) (int64, error) {
	n, _ := w.Write(s.chunk)
	more, err := w.(node.Pauser).Resume(s.chunk[n:])
	return int64(n + more), err
}

// pausingClient pauses after three bytes.
type pausingClient struct{ got bytes.Buffer }

func (c *pausingClient) Write(b []byte) (int, error)  { c.got.Write(b[:3]); return 3, node.ErrPaused }
func (c *pausingClient) Resume(b []byte) (int, error) { return c.got.Write(b) }

func TestAClientCanPauseInsideAChange(t *testing.T) {
	chunk, client := []byte("abcdef"), &pausingClient{}
	s := &patchedStream{cachedStream{chunk: chunk}, Changes{Audio: []filmindex.Patch{{At: 12, Bytes: []byte("--")}}}, 10}
	check.Must(s.WriteTo(client))(t)
	check.Equal(t, []string{client.got.String(), string(chunk)}, []string{"ab--ef", "abcdef"})
}
