package api_test

import (
	"bytes"
	"fmt"
	"io"
	"math/rand/v2"
	"net/http"
	"strconv"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// serverRequest is a request that is sent to our server, nginx, Apache and Go's file server.
type serverRequest struct {
	name   string // name of the request in knownDifferences, the list of differences from other servers; generated requests of one kind share a name
	method string
	file   teleplay.File
	header map[string]string // headers of the request; sendTo replaces placeholders such as {tag} in their values
	twice  bool              // true = each header line is sent twice
}

// Sends the same requests to our server, nginx, Apache and Go's http.ServeContent. Each difference
// between the responses must be in knownDifferences, and each difference listed there must occur.
func TestReferenceServers(t *testing.T) {
	needs.NoRaceDetector(t)
	srv := newTestServer(t)
	token := srv.Login(srv.Ada).AccessToken
	files := map[int64]teleplay.File{}
	var list []teleplay.File
	for _, size := range []int64{0, 1, 1000, teleplay.ChunkSize - 1, teleplay.ChunkSize, teleplay.ChunkSize + 1, 3*teleplay.ChunkSize + 7} {
		files[size] = srv.Add(srv.Ada, teleplay.File{Size: size})
		list = append(list, files[size])
	}
	servers := startReferenceServers(t, list)
	seen := expectedServerDifferences()
	for _, a := range serverRequests(files) {
		ours := sendTo(srv, a, fmt.Sprintf("http://%s/api/stream/%d", srv.Addr, a.file.ID), token)
		checkOwnBytes(t, a, ours)
		for _, o := range servers {
			for _, d := range compareResponses(ours, sendTo(srv, a, fmt.Sprintf("%s/%d", o.url, a.file.Size), "")) {
				d.request, d.server = a.name, o.name
				if _, ok := seen[d]; !ok {
					t.Errorf("%s request with the headers %v for a file with %d bytes: the difference from another server is not in knownDifferences: %+v",
						a.method, a.header, a.file.Size, d)
					continue
				}
				seen[d] = true
			}
		}
	}
	for d, ok := range seen {
		if !ok {
			t.Errorf("this difference no longer occurs, remove it from knownDifferences: %+v", d)
		}
	}
}

// sendTo sends a request to one of the compared web servers. The placeholder {tag} becomes the ETag
// that this server uses for the file.
func sendTo(srv *apitest.Server, a serverRequest, url, token string) apitest.Response {
	srv.T.Helper()
	send := func(method string, h http.Header) apitest.Response {
		req, err := http.NewRequestWithContext(srv.T.Context(), method, url, nil)
		check.OK(srv.T, err)
		req.Header = h
		if token != "" {
			h.Set("Authorization", "Bearer "+token)
		}
		res, err := srv.Client.Do(req)
		check.OK(srv.T, err)
		defer res.Body.Close()
		body, err := io.ReadAll(res.Body)
		check.OK(srv.T, err)
		return apitest.Response{Response: res, Bytes: body}
	}
	tag := ""
	if strings.Contains(fmt.Sprint(a.header), "{tag}") {
		tag = send("HEAD", http.Header{}).Header.Get("ETag")
	}
	h := fillHeader(a.header, tag, a.file.Date)
	if a.twice {
		for k, v := range h {
			h[k] = append(v, v...)
		}
	}
	return send(a.method, h)
}

// checkOwnBytes compares the bytes of our server's response with the file. This also finds errors
// that nginx, Apache and Go have, too.
func checkOwnBytes(t *testing.T, a serverRequest, got apitest.Response) {
	t.Helper()
	from, to := int64(0), a.file.Size-1
	switch got.StatusCode {
	case 206:
		if n, err := fmt.Sscanf(got.Header.Get("Content-Range"), "bytes %d-%d/", &from, &to); n != 2 {
			t.Errorf("%s: invalid Content-Range %q: %v", a.name, got.Header.Get("Content-Range"), err)
		}
	case 200:
		if a.method == "HEAD" {
			return
		}
	default:
		return
	}
	checkBytes(t, a.file, got, from, to)
}

// compareResponses lists the differences between our response and that of another web server. For
// errors it compares the status and the headers that clients need, but not the text. If the status
// differs, it lists only this difference.
func compareResponses(ours, theirs apitest.Response) (list []serverDifference) {
	note := func(field, a, b string) {
		if a != b {
			list = append(list, serverDifference{field: field, ours: a, theirs: b})
		}
	}
	if ours.StatusCode != theirs.StatusCode {
		note("status", strconv.Itoa(ours.StatusCode), strconv.Itoa(theirs.StatusCode))
		return list
	}
	there := func(name string) {
		words := map[bool]string{true: "there", false: "none"}
		note(name, words[ours.Header.Get(name) != ""], words[theirs.Header.Get(name) != ""])
	}
	equal := func(name string) {
		there(name)
		if a, b := ours.Header.Get(name), theirs.Header.Get(name); a != "" && b != "" {
			note(name, a, b)
		}
	}
	switch ours.StatusCode {
	case 200, 206:
		if ours.StatusCode == 200 { // nginx omits Accept-Ranges in a response with status 206; checkBytes checks that ours has it
			equal("Accept-Ranges")
		}
		equal("Content-Range")
		equal("Content-Length")
		there("ETag")
		there("Last-Modified")
	case 304:
		there("ETag")
	case 405:
		there("Allow")
		return list
	case 416:
		equal("Content-Range")
		return list
	case 412:
		return list
	}
	if !bytes.Equal(ours.Bytes, theirs.Bytes) {
		note("body", "the file's", "other")
	}
	return list
}

// serverRequests returns the requests that TestReferenceServers sends: those in the tables ranges
// and conditions, some special cases, and a few hundred generated ones. The requests are the same
// in each run.
func serverRequests(files map[int64]teleplay.File) (list []serverRequest) {
	add := func(name, method string, size int64, header map[string]string) {
		list = append(list, serverRequest{name: name, method: method, file: files[size], header: header})
	}
	for _, r := range ranges {
		add(r.header, "GET", 1000, map[string]string{"Range": r.header})
	}
	for _, c := range conditions {
		add(c.name, "GET", 1000, c.header)
	}
	for size := range files {
		add("whole", "GET", size, nil)
		if size > 0 {
			add("HEAD", "HEAD", size, nil)
		}
	}
	add("HEAD of an empty file", "HEAD", 0, nil)
	for _, r := range []string{"bytes=0-", "bytes=0-0", "bytes=-1", "bytes=-0", "bytes=5-", "bytes=5-4", "items=1-2"} {
		add("empty file, "+r, "GET", 0, map[string]string{"Range": r})
	}
	for _, method := range []string{"POST", "PUT", "DELETE", "TRACE"} {
		add(method, method, 1000, nil)
	}
	add("HEAD, bytes=0-4", "HEAD", 1000, map[string]string{"Range": "bytes=0-4"})
	add("HEAD, bytes=1000-", "HEAD", 1000, map[string]string{"Range": "bytes=1000-"})
	add("8 KB, one range", "GET", 1000, map[string]string{"Range": "bytes=0-" + strings.Repeat("9", 8000)})
	add("8 KB, many ranges", "GET", 1000, map[string]string{"Range": "bytes=" + strings.Repeat("0-0,", 2000) + "0-0"})
	list = append(list, serverRequest{name: "two lines", method: "GET", file: files[1000], header: map[string]string{"Range": "bytes=0-0"}, twice: true})
	return append(list, randomRequests(files)...)
}

// randomRequests returns requests for ranges that start and end near the boundaries of chunks, near
// those of the file, or at random positions.
func randomRequests(files map[int64]teleplay.File) (list []serverRequest) {
	random := rand.New(rand.NewPCG(9110, 14))
	for _, size := range []int64{1, 1000, teleplay.ChunkSize - 1, teleplay.ChunkSize, teleplay.ChunkSize + 1, 3*teleplay.ChunkSize + 7} {
		near := func() int64 {
			edges := []int64{0, teleplay.PartSize, teleplay.ChunkSize, 2 * teleplay.ChunkSize, size, random.Int64N(size)}
			return max(0, edges[random.IntN(len(edges))]+random.Int64N(5)-2)
		}
		for range 60 {
			a, b := near(), near()
			first, last := min(a, b), max(a, b)
			kind, header := "some range", fmt.Sprintf("bytes=%d-%d", first, last)
			switch random.IntN(4) {
			case 0:
				kind, header = "some open range", fmt.Sprintf("bytes=%d-", first)
			case 1:
				kind, header = "some suffix", fmt.Sprintf("bytes=-%d", 1+last)
			}
			if first >= size && kind != "some suffix" {
				kind = "some range beyond the end"
			}
			list = append(list, serverRequest{name: kind, method: "GET", file: files[size], header: map[string]string{"Range": header}})
		}
	}
	return list
}
