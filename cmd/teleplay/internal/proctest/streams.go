package proctest

import (
	"bufio"
	"bytes"
	"crypto/sha256"
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// Get downloads a file, or a range of it, and writes the bytes to w.
func (f *Fixture) Get(id, byteRange string, w io.Writer) (status int, header http.Header, err error) {
	req, err := http.NewRequestWithContext(f.T.Context(), http.MethodGet, f.URL+"/api/stream/"+id, nil)
	if err != nil {
		return 0, nil, err
	}
	req.Header.Set("Authorization", "Bearer "+f.Token)
	if byteRange != "" {
		req.Header.Set("Range", byteRange)
	}
	resp, err := http.DefaultClient.Do(req)
	if err != nil {
		return 0, nil, err
	}
	defer resp.Body.Close()
	_, err = io.Copy(w, resp.Body)
	return resp.StatusCode, resp.Header, err
}

// GetWith sends a request with headers, given as names and values.
func (f *Fixture) GetWith(url string, header ...string) (*http.Response, []byte) {
	f.T.Helper()
	req, _ := http.NewRequestWithContext(f.T.Context(), http.MethodGet, url, nil)
	for ; len(header) > 0; header = header[2:] {
		req.Header.Set(header[0], header[1])
	}
	res, err := http.DefaultClient.Do(req)
	check.OK(f.T, err)
	defer res.Body.Close()
	body, err := io.ReadAll(res.Body)
	if err != nil {
		f.T.Errorf("%s: %v", url, err)
	}
	return res, body
}

// StoredFilm is a file of the library with its post in the storage channel.
type StoredFilm struct {
	ID, Post, Document string // Post is a path of the fake Telegram's control API
	Seed               uint32
}

const StoredFilmSize = 9 << 20

// StoreFilm sends a film to the bot.
func (f *Fixture) StoreFilm(seed uint32) StoredFilm {
	f.T.Helper()
	film := StoredFilm{ID: f.SendSynthetic(seed, StoredFilmSize, 0), Seed: seed}
	var channel struct {
		Messages []struct {
			ID    int
			Media struct {
				Document string `json:"document_id"`
				Source   struct{ Seed uint32 }
			}
		}
	}
	path := fmt.Sprintf("/channels/%d/messages", -f.Telegram.ChannelID-1_000_000_000_000)
	f.Telegram.GetJSON(f.T, path, &channel)
	for _, m := range channel.Messages {
		if m.Media.Source.Seed == seed {
			film.Post, film.Document = fmt.Sprintf("%s/%d", path, m.ID), m.Media.Document
		}
	}
	return film
}

// ReplaceFilm puts another file of the same size into the post of a film.
func (f *Fixture) ReplaceFilm(film StoredFilm) {
	f.T.Helper()
	f.AsChannelOwner(http.MethodPatch, film.Post,
		map[string]any{"media": map[string]any{"kind": "document", "source": map[string]any{"seed": 999, "size": StoredFilmSize}}})
}

// WantStatus reads a piece of each extent of a film but the first, which the node loads in advance.
func (f *Fixture) WantStatus(url string, film StoredFilm, status int) {
	f.T.Helper()
	for from := int64(4 << 20); from < StoredFilmSize; from += 4 << 20 {
		req, _ := http.NewRequestWithContext(f.T.Context(), http.MethodGet, url, nil)
		req.Header.Set("Range", fmt.Sprintf("bytes=%d-%d", from, from+99))
		res, err := http.DefaultClient.Do(req)
		check.OK(f.T, err)
		got, _ := io.ReadAll(res.Body)
		res.Body.Close()
		right := true
		for i := 0; res.StatusCode == http.StatusPartialContent && i < 100; i++ {
			right = right && len(got) == 100 && got[i] == syntheticByte(film.Seed, from+int64(i))
		}
		if res.StatusCode != status || !right {
			f.T.Fatalf("film %d at byte %d: status %d, want %d; right bytes: %t; body %q",
				film.Seed, from, res.StatusCode, status, right, bytes.ToValidUTF8(got, nil))
		}
	}
}

// TicketPath returns a path with a ticket at which every node plays a file of the user.
func (f *Fixture) TicketPath(id string) string {
	f.T.Helper()
	var out struct{ Ticket string }
	f.Call(http.MethodPost, "/api/files/"+id+"/ticket", nil, &out)
	return "/api/stream/" + id + "?ticket=" + out.Ticket
}

// OpenURL sends a GET request. The response's body is closed at the end of the test.
func OpenURL(t *testing.T, url string) *http.Response {
	t.Helper()
	req, err := http.NewRequestWithContext(t.Context(), http.MethodGet, url, nil)
	check.OK(t, err)
	res, err := http.DefaultClient.Do(req)
	check.OK(t, err)
	t.Cleanup(func() { _ = res.Body.Close() })
	return res
}

// StartStream requests the part of a film that begins at the offset from, and tries again while the
// node answers with HTTP status 503. It returns the body of the response.
func (f *Fixture) StartStream(id string, from int64) (io.Reader, error) {
	for started := time.Now(); ; {
		c, err := net.Dial("tcp", strings.TrimPrefix(f.URL, "http://"))
		if err != nil {
			return nil, err
		}
		f.T.Cleanup(func() { _ = c.Close() })
		const request = "GET /api/stream/%s HTTP/1.1\r\nHost: x\r\nRange: bytes=%d-\r\nAuthorization: Bearer %s\r\n\r\n"
		if _, err := fmt.Fprintf(c, request, id, from, f.Token); err != nil {
			return nil, err
		}
		res, err := http.ReadResponse(bufio.NewReader(c), nil)
		switch {
		case err != nil:
			return nil, err
		case res.StatusCode == http.StatusPartialContent:
			return res.Body, nil
		case res.StatusCode != http.StatusServiceUnavailable || time.Since(started) > wait.Limit:
			return nil, fmt.Errorf("the request for the film returned HTTP status %d", res.StatusCode)
		}
	}
}

// StopDuringStream starts to play a film and sends SIGTERM to the node. The returned function plays
// the film to its end and checks that the node then ends.
func (f *Fixture) StopDuringStream(id string, seed uint32, size int64) (rest func()) {
	f.T.Helper()
	return f.EndDuringStream(id, seed, size, func() error { return f.Node.Cmd.Process.Signal(syscall.SIGTERM) })
}

// EndDuringStream does what StopDuringStream does, but stops the node by a call of the function
// tell instead of SIGTERM.
func (f *Fixture) EndDuringStream(id string, seed uint32, size int64, tell func() error) (rest func()) {
	f.T.Helper()
	film, err := f.StartStream(id, 0)
	check.OK(f.T, err)
	want := &SyntheticReader{Seed: seed, End: size}
	read := func(n int64) {
		f.T.Helper()
		a, b := sha256.New(), sha256.New()
		if m, err := io.CopyN(a, film, n); err != nil {
			f.T.Fatalf("the film stopped with the error %v after %d more bytes", err, m)
		}
		if _, err := io.CopyN(b, want, n); err != nil || !bytes.Equal(a.Sum(nil), b.Sum(nil)) {
			f.T.Errorf("the film has wrong bytes, or the test cannot compute the right ones: %v", err)
		}
	}
	read(1_000_000)
	check.OK(f.T, tell())
	return func() {
		read(size - 1_000_000)
		if code := f.Node.WaitExit(); code != 0 {
			f.T.Errorf("the node that was asked to stop ended with exit code %d", code)
		}
	}
}

// PlayAt plays a film at the node with this URL and checks the bytes.
func (f *Fixture) PlayAt(url string, film SyntheticFilm) {
	f.T.Helper()
	there, got := *f, sha256.New()
	there.URL = url
	status, _, err := there.Get(film.ID, "", got)
	if want := SHA256Of(&SyntheticReader{Seed: film.Seed, End: film.Size}); err != nil || status != http.StatusOK || !bytes.Equal(got.Sum(nil), want.Sum(nil)) {
		f.T.Errorf("film %d at %s: HTTP status %d, %v, or wrong bytes", film.Seed, url, status, err)
	}
}
