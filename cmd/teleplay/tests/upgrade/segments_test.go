package upgrade_test

import (
	"archive/zip"
	"bytes"
	"fmt"
	"io"
	"io/fs"
	"net/http"
	"strings"
	"testing"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/freeport"
)

// postSegments posts the segments of a film with the notes of an upload, and returns the film's bytes.
func postSegments(f *proctest.Fixture, sizes ...int64) (film []byte) {
	for i, size := range sizes {
		var out struct {
			Messages []struct {
				ID    int
				Media struct {
					Document int64 `json:"document_id,string"`
				}
			}
		}
		media := map[string]any{"kind": "document", "source": map[string]any{"seed": i, "size": size}}
		if err := f.Telegram.Control.Do(f.T.Context(), http.MethodPost, proctest.ChannelPosts,
			map[string]any{"items": []any{map[string]any{"media": media}}}, &out); err != nil {
			f.T.Fatal(err)
		}
		note, _ := teleplay.PostNote{Sender: f.User, Owner: f.User, Document: out.Messages[0].Media.Document,
			Name: fmt.Sprintf("Film.mkv.%03d", i+1), Segment: teleplay.SegmentPlace{Number: i + 1, Count: len(sizes), Set: 1}}.Caption("")
		f.AsChannelOwner(http.MethodPatch, fmt.Sprint(proctest.ChannelPosts, "/", out.Messages[0].ID), map[string]any{"text": note})
		segment, _ := io.ReadAll(&proctest.SyntheticReader{Seed: uint32(i), End: size})
		film = append(film, segment...)
	}
	return film
}

// testUpgradeWithSegments asks a follower of a released version for a film of several segments, in each way. It knows
// no segments, and must pass on the leader's bytes instead of taking the first post for the whole film.
func testUpgradeWithSegments(t *testing.T, old release) {
	seed := fmt.Sprintf("127.0.0.1:%d", freeport.For(t))
	settings := proctest.ClusterSettings(seed)
	f := proctest.NewFixtureUnder(t, ":", settings, "--bots=2")
	film := postSegments(f, 1<<20+5, 3<<20, 777)
	f.Node.Stop()
	if status := proctest.StartProcess(t, f.Telegram.NodeSettings(f.Data, f.Port), "rebuild").WaitExit(); status != 0 {
		t.Fatalf("rebuild ended with exit code %d", status)
	}
	f.Start(settings...)
	follower := f.JoinWithSecret(old.instead(t), seed)

	get := func(method, path string, header ...string) (*http.Response, []byte) {
		t.Helper()
		req, _ := http.NewRequestWithContext(t.Context(), method, follower+path, nil)
		for ; len(header) > 0; header = header[2:] {
			req.Header.Set(header[0], header[1])
		}
		res, err := http.DefaultClient.Do(req)
		if err != nil {
			t.Fatal(err)
		}
		defer res.Body.Close()
		body, err := io.ReadAll(res.Body)
		if err != nil {
			t.Errorf("%s %s: %v", method, path, err)
		}
		return res, body
	}
	var list struct{ Files []struct{ ID int32 } }
	if err := f.API(t.Context(), http.MethodGet, "/api/files", nil, &list); err != nil || len(list.Files) != 1 {
		t.Fatalf("the library has the files %v, error %v", list.Files, err)
	}
	var link struct{ URL string }
	if err := f.API(t.Context(), http.MethodPost, "/api/links", map[string]any{"file_id": list.Files[0].ID}, &link); err != nil {
		t.Fatal(err)
	}
	id, bearer := fmt.Sprint(list.Files[0].ID), []string{"Authorization", "Bearer " + f.Token}
	_, playlist := get(http.MethodGet, "/api/files/"+id+"/playlist.m3u8", bearer...)
	_, entry, _ := strings.Cut(strings.TrimSpace(string(playlist)), "/api/")
	for way, request := range map[string][]string{
		"ticket":   {f.TicketPath(id)},
		"token":    append([]string{"/api/download/" + id}, bearer...),
		"cookie":   {"/api/stream/" + id, "Cookie", "tp=" + f.Token},
		"link":     {strings.TrimPrefix(link.URL, f.URL)},
		"playlist": {"/api/" + entry},
	} {
		path, header := request[0], request[1:]
		if res, body := get(http.MethodGet, path, header...); !bytes.Equal(body, film) {
			t.Errorf("%s: the film has wrong bytes; HTTP status %d", way, res.StatusCode)
		}
		if res, body := get(http.MethodGet, path, append(header, "Range", "bytes=1048000-1049999")...); res.StatusCode != http.StatusPartialContent ||
			!bytes.Equal(body, film[1048000:1050000]) {
			t.Errorf("%s: a range across a border has wrong bytes; HTTP status %d", way, res.StatusCode)
		}
		if res, _ := get(http.MethodHead, path, header...); res.ContentLength != int64(len(film)) {
			t.Errorf("%s: HEAD gives the length %d, want %d; HTTP status %d", way, res.ContentLength, len(film), res.StatusCode)
		}
	}
	// If a grant reaches the follower all the same, it must not use it.
	if res, _ := get(http.MethodGet, f.TicketPath(id), "Tp-Segments", "1"); res.StatusCode != http.StatusServiceUnavailable {
		t.Errorf("a grant for segments gives HTTP status %d, want 503", res.StatusCode)
	}
	res, body := get(http.MethodGet, "/api/archive?file_ids="+id, bearer...)
	if old == firstRelease && res.StatusCode == http.StatusNotFound {
		return // it has no such route
	}
	archive, err := zip.NewReader(bytes.NewReader(body), int64(len(body)))
	if err == nil {
		body, err = fs.ReadFile(archive, "Film.mkv")
	}
	if err != nil || !bytes.Equal(body, film) {
		t.Errorf("the film in a ZIP file has wrong bytes; HTTP status %d, error %v", res.StatusCode, err)
	}
}
