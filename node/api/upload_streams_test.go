package api_test

import (
	"bufio"
	"bytes"
	"fmt"
	"io"
	"math/rand/v2"
	"net"
	"net/http"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/apitest"
	"github.com/teleplay/teleplay/internal/testkit/check"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

const partSize = teleplay.UploadPartSize

// atLeaderAndFollower runs a test against both kinds of nodes. Files above 1 MiB get segments.
func atLeaderAndFollower(t *testing.T, test func(t *testing.T, srv *apitest.Server, token string)) {
	for name, start := range map[string]func(*apitest.Server, func(*apitest.Options)) *apitest.Server{
		"leader": func(srv *apitest.Server, change func(*apitest.Options)) *apitest.Server {
			return srv.AnotherNode(change)
		},
		"follower": (*apitest.Server).FollowerOverNetwork,
	} {
		t.Run(name, func(t *testing.T) {
			srv := newTestServer(t)
			test(t, start(srv, func(o *apitest.Options) { o.Receiver = srv.Receiver(t, 2*partSize) }), srv.Login(srv.Ada).AccessToken)
		})
	}
}

type uploadState struct {
	Missing   []struct{ Start, End int }
	FileID    int32 `json:"file_id"`
	PostsLeft int   `json:"posts_left"`
}

func wantUploaded(srv *apitest.Server, token, path string, want []byte) {
	srv.T.Helper()
	u := apitest.Decode[uploadState](srv.T, srv.WantStatus(200, apitest.Call{Method: "GET", Path: path, Token: token}))
	if got := srv.WantStatus(200, apitest.Call{Method: "GET", Path: "/api/stream/" + apitest.Itoa(u.FileID), Token: token}).Bytes; !bytes.Equal(got, want) {
		srv.T.Errorf("the file has other bytes than were uploaded: %d of %d", len(got), len(want))
	}
}

func TestUploadInPieces(t *testing.T) {
	atLeaderAndFollower(t, func(t *testing.T, srv *apitest.Server, token string) {
		film := apitest.FileBytes(1, 0, 5*partSize+7)
		path := srv.WantStatus(201, beginUpload(token, "a.mkv", int64(len(film)), "")).Header.Get("Location")
		put := func(start, end int) apitest.Call {
			return apitest.Call{Method: "PUT", Path: fmt.Sprint(path, "/pieces/", start), Token: token, Body: string(film[start:end])}
		}
		srv.WantError(422, "invalid", put(1, partSize+1))
		if u := apitest.Decode[uploadState](t, srv.WantStatus(200, put(partSize, len(film)))); fmt.Sprint(u.Missing) != "[{0 524288}]" {
			t.Errorf("the upload is %+v", u)
		}
		srv.WantStatus(200, put(0, partSize))
		if u := apitest.Decode[uploadState](t, srv.WantStatus(200, apitest.Call{Method: "POST", Path: path + "/finish", Token: token})); u.FileID == 0 ||
			u.PostsLeft != 0 {
			t.Errorf("the upload is %+v", u)
		}
		wantUploaded(srv, token, path, film)
		srv.WantError(413, "too_large", beginUpload(token, "a.mkv", 256<<20+1, ""))
	})
}

func TestTusWithOtherMethodsAndNames(t *testing.T) {
	atLeaderAndFollower(t, func(t *testing.T, srv *apitest.Server, token string) {
		for metadata, name := range map[string]string{"name YS5tcDQ=,other": `"a.mp4"`, "": `"Upload 20`} {
			begun := srv.WantStatus(201,
				apitest.Call{Method: "POST", Path: "/api/uploads", Token: token, Header: http.Header{"Upload-Length": {"9"}, "Upload-Metadata": {metadata}}})
			as := func(method string, offset, status int, body string) http.Header {
				c := piece(token, begun.Header.Get("Location"), offset, []byte(body))
				c.Method, c.Header["X-Http-Method-Override"] = "POST", []string{method}
				res := srv.Raw(c)
				if _, err := io.ReadAll(res.Body); res.Body.Close() != nil || err != nil || res.StatusCode != status {
					t.Fatalf("%s gives status %d (%v)", method, res.StatusCode, err)
				}
				return res.Header
			}
			as("PATCH", 0, 204, "four")
			if h := as("HEAD", 0, 200, ""); h.Get("Upload-Offset") != "4" ||
				h.Get("Upload-Metadata") != metadata || !bytes.Contains(begun.Bytes, []byte(name)) {
				t.Errorf("the upload is %s, with the headers %v", begun.Bytes, h)
			}
			as("DELETE", 0, 204, "")
			as("HEAD", 0, 404, "")
		}
	})
}

// plainClient writes the bytes of requests itself.
type plainClient struct {
	net.Conn
	t *testing.T
	r *bufio.Reader
}

func newPlainClient(srv *apitest.Server, t *testing.T) plainClient {
	c, err := net.Dial("tcp", srv.Addr)
	check.OK(t, err)
	t.Cleanup(func() { c.Close() })
	check.OK(t, c.SetDeadline(time.Now().Add(wait.Limit)))
	return plainClient{c, t, bufio.NewReader(c)}
}

func (c plainClient) send(format string, args ...any) {
	c.t.Helper()
	_, err := fmt.Fprintf(c, format, args...)
	check.OK(c.t, err)
}

func (c plainClient) want(status int) *http.Response {
	c.t.Helper()
	res, err := http.ReadResponse(c.r, nil)
	check.OK(c.t, err)
	if body, err := io.ReadAll(res.Body); res.StatusCode != status || err != nil {
		c.t.Fatalf("got status %d, want %d: %s (%v)", res.StatusCode, status, body, err)
	}
	return res
}

func patchHead(token, path string, offset int) string {
	return fmt.Sprintf("PATCH %s HTTP/1.1\r\nHost: x\r\nAuthorization: Bearer %s\r\nContent-Type: %s\r\nUpload-Offset: %d\r\n", path, token, pieceType, offset)
}

const healthRequest = "GET /health HTTP/1.1\r\nHost: x\r\n\r\n"

func TestUploadIsPassedOnAsItArrives(t *testing.T) {
	atLeaderAndFollower(t, func(t *testing.T, srv *apitest.Server, token string) {
		film, c := apitest.FileBytes(1, 0, 3*partSize), newPlainClient(srv, t)
		for _, form := range [][3]string{
			{fmt.Sprint("Content-Length: ", len(film)), "%s", "%s"},
			{"Transfer-Encoding: chunked", "80000\r\n%s\r\n", "100000\r\n%s\r\n0\r\n\r\n"},
		} {
			path, before := srv.WantStatus(201, beginUpload(token, "a.mkv", int64(len(film)), "")).Header.Get("Location"), srv.Posts.SavedBytes()
			c.send("%sExpect: 100-continue\r\n%s\r\n\r\n", patchHead(token, path, 0), form[0])
			c.want(100)
			c.send(form[1], film[:partSize])
			wait.Until(t, "Telegram has the first part", func() bool { return srv.Posts.SavedBytes() == before+partSize })
			c.send(form[2]+healthRequest, film[partSize:])
			c.want(204)
			c.want(200)
			wantUploaded(srv, token, path, film)
		}
	})
}

// Requests with bodies that look like requests are cut at random places. Some of the bodies are refused.
func TestBodiesNeverBecomeRequests(t *testing.T) {
	atLeaderAndFollower(t, func(t *testing.T, srv *apitest.Server, token string) {
		const body = "\r\n\r\nGET /api/files HTTP/1.1\r\nHost: x\r\n\r\n\n\n"
		random, c := rand.New(rand.NewPCG(1, 2)), newPlainClient(srv, t)
		path := srv.WantStatus(201, beginUpload(token, "a.mkv", 100_000, "")).Header.Get("Location")
		for i, offset := 0, 0; i < 60; i++ {
			head, status := patchHead(token, path, 1), 409
			if random.IntN(2) == 0 {
				head, status = patchHead(token, path, offset), 204
				offset += len(body)
			}
			text := head + []string{
				fmt.Sprintf("Content-Length: %d\r\n\r\n%s", len(body), body),
				fmt.Sprintf("Tp-Length: 3\r\nContent-Length: %d\r\n\r\n%s", len(body), body),
				fmt.Sprintf("Transfer-Encoding: chunked\r\n\r\n%x\r\n%s\r\n0\r\n\r\n", len(body), body),
			}[random.IntN(3)] + healthRequest
			cut := random.IntN(len(text))
			c.send("%s", text[:cut])
			c.send("%s", text[cut:])
			c.want(status)
			c.want(200)
		}
		for _, end := range []string{"\n\n", "\r\n\n", "\n\r\n"} { // a proxy may see another end of such headers
			c := newPlainClient(srv, t)
			c.send("%sContent-Length: %d%s%s", patchHead(token, path, 0), len(body), end, body)
			if !c.want(400).Close {
				t.Errorf("the connection stays open after headers that end with %q", end)
			}
		}
	})
}

// The client reads only when it has written everything, as many libraries do.
func TestLargeRefusedBodyGetsItsResponse(t *testing.T) {
	atLeaderAndFollower(t, func(t *testing.T, srv *apitest.Server, token string) {
		body := make([]byte, 16<<20)
		for head, status := range map[string]int{
			patchHead("wrong", "/api/uploads/5", 0): 401, patchHead(token, "/api/uploads/5", 0): 404,
			"POST /api/folders HTTP/1.1\r\nHost: x\r\n": 413, "PUT /api/uploads/5/other HTTP/1.1\r\nHost: x\r\n": 413,
		} {
			c := newPlainClient(srv, t)
			c.send("%sContent-Length: %d\r\n\r\n%s", head, len(body), body)
			if !c.want(status).Close {
				t.Errorf("the connection stays open after status %d", status)
			}
			c.Close()
		}
	})
}

// PostgreSQL stores only valid UTF-8, and a header may contain other bytes.
func TestMetadataThatIsNoTextIsNotKept(t *testing.T) {
	srv := newTestServer(t)
	token := srv.Login(srv.Ada).AccessToken
	begun := srv.WantStatus(201,
		apitest.Call{Method: "POST", Path: "/api/uploads", Token: token, Header: http.Header{"Upload-Length": {"9"}, "Upload-Metadata": {"gr\xf6\xdfe OQ=="}}})
	if got := srv.WantStatus(200, apitest.Call{Method: "HEAD", Path: begun.Header.Get("Location"), Token: token}).Header.Get("Upload-Metadata"); got != "" {
		t.Errorf("the catalog has stored %q", got)
	}
}
