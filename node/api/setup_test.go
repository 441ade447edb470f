package api_test

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/base64"
	"encoding/binary"
	"encoding/json"
	"io"
	"math/rand/v2"
	"net"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/cache"
	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/catalog/sqlitetest"
	"github.com/teleplay/teleplay/internal/apps/apk"
	"github.com/teleplay/teleplay/internal/server/apiparts"
	"github.com/teleplay/teleplay/internal/server/required"
	"github.com/teleplay/teleplay/internal/testkit/wait"
	"github.com/teleplay/teleplay/node"
	"github.com/teleplay/teleplay/node/api"
)

const channel = -1001234567890

// testServer is the API on a real port, with a real catalog and a real node.Engine for the bytes of
// files. The engine gets computed bytes instead of those from Telegram.
type testServer struct {
	t        *testing.T
	setup    setup
	chunks   *cache.Cache
	engine   *node.Engine
	db       *catalog.DB
	clock    *clock
	addr     string
	api      *api.API
	leader   *api.API // the API of the leader, which has the library; it is the same as api unless the tested node is a follower
	client   *http.Client
	ada, bob teleplay.User
	stop     func() error // stops the API and returns the result of its Run method
	uploads  int32
	keys     int
	objects  int // number of objects and values that the test has created so far, for unique names
	posts    *memoryChannel
	disks    *memoryDisks
	channels *memoryChannels

	needsTrack bool // whether the files from newObject need a subtitle track, for the route that is tested
}

// The roles that the tested node can have. A follower gets a leader of its own.
const (
	singleNode   = "a single node"
	leaderNode   = "a leader"
	followerNode = "a follower"
)

// setup has what all nodes of a test share. Its zero value gives a single node with an empty catalog in SQLite.
type setup struct {
	database string // the URL of the catalog
	role     string
	adjust   func(*api.API) // gets each node before it runs; may be nil
}

// newServer starts a single node.
func newServer(t *testing.T, change ...func(*options)) *testServer {
	t.Helper()
	return setup{}.start(t, change...)
}

// start starts a node, which stops at the end of the test. Its catalog has the users Ada and Bob.
func (s setup) start(t *testing.T, change ...func(*options)) *testServer {
	t.Helper()
	ctx := t.Context()
	if s.database == "" {
		var err error
		s.database, err = sqlitetest.Create(t.TempDir())
		must(t, err)
	}
	ahead := &clock{}
	db, err := catalog.Open(ctx, catalog.Options{URL: s.database, Now: ahead.now, Rand: rand.NewChaCha8([32]byte{1})})
	must(t, err)
	srv := withDoubles(db)
	srv.t, srv.setup, srv.clock = t, s, ahead
	srv.ada, err = srv.db.SaveUser(ctx, teleplay.Person{ID: 700000001, Username: "ada", FirstName: "Ada"})
	must(t, err)
	srv.bob, err = srv.db.SaveUser(ctx, teleplay.Person{ID: 700000002, FirstName: "Bob"})
	must(t, err)

	srv.chunks = cache.Open(cache.Options{Memory: 32 << 20})
	srv.engine = node.New(node.Options{Source: srv.posts, Cache: srv.chunks})
	t.Cleanup(func() {
		srv.engine.Close()
		srv.chunks.Close()
		_ = srv.db.Close()
	})
	srv.start(change)
	return srv
}

// anotherNode starts another API server with the same catalog and the same users.
func (srv *testServer) anotherNode(change ...func(*options)) *testServer {
	srv.t.Helper()
	v := *srv
	v.start(change)
	return &v
}

// options contains everything that a test can set for its API server: the options of the API, and
// those of a leader.
type options struct {
	api.Options
	apiparts.Parts // without a Catalog, the node does not lead
	// released replaces Parts, for a test of what other programs get.
	released *api.Leader
}

// sameMachine sets a WEB_BASE_URL that works only on this machine. Then the URLs in responses lead to
// the address that the test has asked.
func sameMachine(o *options) { o.WebBase = "http://localhost" }

func (srv *testServer) start(change []func(*options)) {
	srv.t.Helper()
	o := options{
		Options: api.Options{
			Open: func(client string, f teleplay.File, r teleplay.Range) api.Stream {
				return srv.engine.View(client, f, r)
			},
			SharedOptions: api.SharedOptions{
				JWTSecret: []byte("a secret of at least thirty-two bytes"),
				WebBase:   "http://films.test",
			},
			Converter: &memoryConverter{},
			APKPlaces: []apk.Place{{Dir: sampleAPKDir()}},
			Channel:   channel,
			Version:   "test",
			Now:       srv.clock.now,
			Grace:     2 * time.Second,
			Drain:     func(context.Context, string) error { return nil },
		},
		Parts: srv.parts(),
	}
	o.BotFolders = forgottenChoice{o.BotFolders}
	for _, c := range change {
		c(&o)
	}
	if o.Catalog != nil && srv.setup.role == followerNode {
		srv.leader, _, _ = srv.run(o)
		o.Catalog, o.Peers = nil, connectToLeader(srv.t, srv.leader)
	}
	srv.api, srv.addr, srv.stop = srv.run(o)
	if srv.setup.role != followerNode {
		srv.leader = srv.api
	}
	transport := &http.Transport{DisableCompression: true, MaxIdleConnsPerHost: 8}
	srv.client = &http.Client{Transport: transport, CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }}
	srv.t.Cleanup(transport.CloseIdleConnections)
}

// run starts an API like the real program: all nodes start in the same way, and a leader gets the
// library afterwards.
func (srv *testServer) run(o options) (server *api.API, addr string, stopServer func() error) {
	srv.t.Helper()
	if o.Peers == nil && srv.setup.role == leaderNode {
		o.Peers = &api.Peers{
			Leader: func() (string, bool) { return "this node", true },
			Call:   func(context.Context, string, string, []byte) ([]byte, error) { return nil, errOffline },
		}
	}
	server = api.New(o.Options)
	if srv.setup.adjust != nil {
		srv.setup.adjust(server)
	}
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	must(srv.t, err)
	ctx, stop := context.WithCancel(context.Background())
	done := make(chan error, 1)
	go func() { done <- server.Run(ctx, ln) }()
	end := func() {}
	if o.Catalog != nil {
		must(srv.t, required.Check(o.Parts)) // some tests want Lead to fail for another reason
		if end, err = server.Lead(ctx, *cmp.Or(o.released, &api.Leader{Parts: o.Parts})); err != nil {
			end = func() {}
		}
	}
	stopServer = sync.OnceValue(func() error { stop(); defer end(); return wait.For(srv.t, "the end of API.Run", done) })
	srv.t.Cleanup(func() {
		if err := stopServer(); err != nil {
			srv.t.Errorf("API.Run returned the error %v", err)
		}
	})
	return server, ln.Addr().String(), stopServer
}

// call is an HTTP request that a test sends.
type call struct {
	method, path string
	token        string
	body         any // body of the request; a string is sent unchanged, any other value as JSON
	header       http.Header
	host         string
}

// response is an HTTP response. body is its complete body, if somebody has read it.
type response struct {
	*http.Response
	body []byte
}

// do sends a request, reads the response and checks it against the security headers and
// openapi.json.
func (srv *testServer) do(c call) response {
	srv.t.Helper()
	a := srv.raw(c)
	var err error
	a.body, err = io.ReadAll(a.Body)
	must(srv.t, err)
	_ = a.Body.Close()
	checkHeaders(srv.t, a)
	checkOpenAPI(srv.t, c.method, a)
	return a
}

// raw sends a request and returns the response without reading its body. The caller must close the
// body.
func (srv *testServer) raw(c call) response {
	srv.t.Helper()
	var body io.Reader
	switch b := c.body.(type) {
	case nil:
	case string:
		body = strings.NewReader(b)
	default:
		enc, err := json.Marshal(b)
		must(srv.t, err)
		body = bytes.NewReader(enc)
	}
	req, err := http.NewRequestWithContext(srv.t.Context(), c.method, "http://"+srv.addr+c.path, body)
	must(srv.t, err)
	for k, v := range c.header {
		req.Header[k] = v
	}
	if c.token != "" {
		req.Header.Set("Authorization", "Bearer "+c.token)
	}
	if c.host != "" {
		req.Host = c.host
	}
	res, err := srv.client.Do(req)
	must(srv.t, err)
	return response{Response: res}
}

// wantStatus sends a request and ends the test unless the response has this status.
func (srv *testServer) wantStatus(status int, c call) response {
	srv.t.Helper()
	a := srv.do(c)
	if a.StatusCode != status {
		srv.t.Fatalf("%s %s: got status %d, want %d: %s", c.method, c.path, a.StatusCode, status, a.body)
	}
	return a
}

func decode[T any](t *testing.T, a response) T {
	t.Helper()
	var v T
	if err := json.Unmarshal(a.body, &v); err != nil {
		t.Fatalf("the response %s cannot be decoded: %v", a.body, err)
	}
	return v
}

type errorResponse struct {
	Detail, Code string
	RequestID    string `json:"request_id"`
	Errors       []struct{ Field, Message string }
}

// wantError sends a request and ends the test unless the response has this status and this error
// code.
func (srv *testServer) wantError(status int, code string, c call) response {
	srv.t.Helper()
	a := srv.wantStatus(status, c)
	if f := decode[errorResponse](srv.t, a); f.Code != code {
		srv.t.Fatalf("%s %s: got error code %q, want %q", c.method, c.path, f.Code, code)
	}
	return a
}

type login struct {
	AccessToken  string `json:"access_token"`
	RefreshToken string `json:"refresh_token"`
	SessionID    int32  `json:"session_id"`
	User         struct {
		ID    int32
		Admin bool
	}
}

// key creates the key of a one-time login link for the user.
func (srv *testServer) key(user teleplay.User) string {
	srv.t.Helper()
	srv.keys++
	var b [32]byte
	binary.BigEndian.PutUint64(b[:], uint64(srv.keys))
	key := base64.RawURLEncoding.EncodeToString(b[:])
	sum := sha256.Sum256([]byte(key))
	must(srv.t, srv.db.AddKey(srv.t.Context(), sum[:], user.ID, srv.clock.now().Add(time.Minute)))
	return key
}

func (srv *testServer) login(user teleplay.User) login {
	srv.t.Helper()
	return decode[login](srv.t, srv.wantStatus(200, call{method: "POST", path: "/api/auth/web-link", body: map[string]any{"key": srv.key(user)}}))
}

// add adds a file to a user's library, as the bot does.
func (srv *testServer) add(user teleplay.User, f teleplay.File) teleplay.File {
	srv.t.Helper()
	srv.uploads++
	f.User, f.Message = user.ID, 1000+srv.uploads
	if f.Name == "" {
		f.Name = "Film.mp4"
	}
	if f.Kind == "" {
		f.Kind = teleplay.Video
	}
	if f.Date.IsZero() {
		f.Date = time.Date(2026, 7, 1, 12, 0, 0, 0, time.UTC)
	}
	out, err := srv.db.AddFile(srv.t.Context(), teleplay.Upload{
		File: f, Document: int64(srv.uploads), DC: 2, Chat: user.TelegramID, Source: srv.uploads, Random: int64(srv.uploads),
	})
	must(srv.t, err)
	return out
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// clock is the real time plus an offset that tests can increase.
type clock struct{ ahead atomic.Int64 }

func (c *clock) now() time.Time          { return time.Now().Add(time.Duration(c.ahead.Load())) }
func (c *clock) advance(d time.Duration) { c.ahead.Add(int64(d)) }

// generatedSource is a source of chunks that computes the bytes of every file with fileBytes.
type generatedSource struct{}

func (generatedSource) Fetch(_ context.Context, w teleplay.Want, s teleplay.Sink) error {
	id, size := w.ID, w.Size
	s.Put(0, fileBytes(id.Message, id.Offset(), size))
	return nil
}

// fileBytes computes n bytes, starting at offset, of the test file with this storage message.
func fileBytes(message int32, offset int64, n int) []byte {
	b := make([]byte, n)
	for i := range b {
		at := uint64(offset+int64(i)) + uint64(message)<<40
		at = (at ^ at>>13) * 0x9e3779b97f4a7c15
		b[i] = byte(at >> 56)
	}
	return b
}
