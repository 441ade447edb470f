package peer_test

import (
	"context"
	"errors"
	"io"
	"strings"
	"testing"

	"github.com/valyala/fasthttp"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/node/peer"
)

// testLibrary with the id 0 stands for an older node.
type testLibrary struct {
	id    int64
	wrong bool
}

func (l testLibrary) ID() int64               { return l.id }
func (l testLibrary) IsWrong() bool           { return l.wrong }
func (testLibrary) IsCommon(call string) bool { return call == "status" }

func (l testLibrary) setOptions(o *peer.Options) {
	if l.id != 0 {
		o.Library = l
	}
	echo := func(_ context.Context, _ [32]byte, body []byte) ([]byte, error) { return body, nil }
	o.Calls = map[string]peer.CallHandler{"status": echo, "keep": echo}
	o.Streams = map[string]peer.StreamHandler{"convert": func(context.Context, []byte) io.ReadCloser { return io.NopCloser(strings.NewReader("fragment")) }}
	o.API = func(*fasthttp.RequestCtx) {}
}

func TestNodesWorkOnlyWithTheirLibrary(t *testing.T) {
	one, other, older, wrong := testLibrary{id: -1001}, testLibrary{id: -1002}, testLibrary{}, testLibrary{-1001, true}
	for pair, works := range map[[2]testLibrary]bool{
		{one, one}: true, {one, older}: true, {older, one}: true, {one, other}: false, {older, wrong}: false, {wrong, older}: false, {wrong, other}: false,
	} {
		withFakeClock(t, func(t *testing.T) {
			var nodes cluster
			a, b := nodes.add(t, "alpha", pair[0].setOptions), nodes.add(t, "bravo", pair[1].setOptions)
			ch := chunk(teleplay.ChunkID{Message: 7}, part)
			b.store(ch)
			_, callErr := a.Call(t.Context(), "bravo", "keep", []byte("order"))
			stream, streamErr := a.Stream(t.Context(), "bravo", "convert", []byte("job"))
			if streamErr == nil {
				stream.Close()
			}
			for name, err := range map[string]error{
				"chunk": a.Fetch(t.Context(), "bravo", wantOf(ch), newSink(t, ch), nil), "call": callErr, "stream": streamErr,
			} {
				if works && err != nil || !works && !errors.Is(err, teleplay.ErrUnavailable) {
					t.Errorf("%s between %v: error %v", name, pair, err)
				}
			}
			var req fasthttp.Request
			var resp fasthttp.Response
			req.SetRequestURI("http://node/api/files")
			err := a.Forward(t.Context(), "bravo", "client", &req, &resp)
			if refused := err != nil || resp.StatusCode() == fasthttp.StatusMisdirectedRequest; refused == works {
				t.Errorf("a client's request between %v: status %d, error %v", pair, resp.StatusCode(), err)
			}
			_ = resp.CloseBodyStream()
			for _, common := range []string{"status", "pulse"} {
				if _, err := a.Call(t.Context(), "bravo", common, nil); err != nil {
					t.Errorf("%s between %v: error %v", common, pair, err)
				}
			}
		})
	}
}
