package convert

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/internal/media/ffmpeg"
	"github.com/teleplay/teleplay/internal/media/hls"
	"github.com/teleplay/teleplay/internal/media/playback"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// Each film of these tests has 1000 fragments of 4 s and 1000 bytes. A process makes one in a second, and needs
// exitTime to end.
const (
	filmFragments, fragmentSize = 1000, 1000
	exitTime                    = 50 * time.Millisecond
)

var (
	copied    = playback.Version{Sound: playback.Stereo, Burn: playback.None}
	converted = playback.Version{Height: 720, Sound: playback.Stereo, Burn: playback.None}
)

func fragmentBytes(n int) []byte { return fmt.Appendf(nil, "%*d", fragmentSize, n) }

type testFilm struct{ output string }

func (testFilm) Fragments() int                 { return filmFragments }
func (testFilm) Start(n int) float64            { return float64(4 * n) }
func (testFilm) FragmentAt(seconds float64) int { return min(int(seconds/4), filmFragments-1) }
func (f testFilm) Output() string               { return f.output }

func (testFilm) Playlist(query string, ts bool) []byte {
	return []byte(map[bool]string{false: "0.m4s?", true: "0.ts?"}[ts] + query)
}

// TS puts the init section before the fragment.
func (testFilm) TS(_ int, init []byte, fragment *io.SectionReader) (io.Reader, int64, error) {
	return io.MultiReader(bytes.NewReader(init), fragment), int64(len(init)) + fragment.Size(), nil
}

// FromZero puts a word before the fragment.
func (f testFilm) FromZero(_ []byte, fragment *io.SectionReader) (io.Reader, int64, error) {
	return f.TS(0, []byte("zero"), fragment)
}

func (testFilm) run(ctx context.Context, s *source, n int, out hls.Sink) error {
	p, err := s.service.o.Start(ctx, ffmpeg.Command{After: []string{strconv.Itoa(n)}})
	if err != nil {
		return err
	}
	defer p.Close()
	for err = out.Init([]byte("init")); err == nil && n < filmFragments; n++ {
		err = out.Fragment(n, io.LimitReader(p, fragmentSize))
	}
	return err
}

// process stands in for ffmpeg.
type process struct {
	node   *testNode
	ctx    context.Context
	next   int
	unread bytes.Reader
}

func (p *process) Read(b []byte) (int, error) {
	if p.unread.Len() == 0 {
		select {
		case <-time.After(time.Second):
		case <-p.ctx.Done():
			return 0, p.ctx.Err()
		}
		p.node.mu.Lock()
		defer p.node.mu.Unlock()
		if err := p.node.faults[p.next]; err != nil {
			return 0, err
		}
		p.unread.Reset(fragmentBytes(p.next))
		p.node.made = append(p.node.made, p.next)
		p.next++
	}
	return p.unread.Read(b)
}

func (p *process) Close() error {
	time.Sleep(exitTime)
	p.node.mu.Lock()
	defer p.node.mu.Unlock()
	p.node.running--
	return nil
}

// testNode is a Service with stand-ins for ffmpeg and the network.
type testNode struct {
	*Service
	t         *testing.T
	site      *testCluster
	abilities ffmpeg.Abilities
	dead      chan struct{}

	mu            sync.Mutex
	running, most int   // processes
	starts, made  []int // fragments
	faults        map[int]error
	frozen        bool
}

func (n *testNode) start(ctx context.Context, c ffmpeg.Command) (io.ReadCloser, error) {
	first, _ := strconv.Atoi(c.After[0])
	n.mu.Lock()
	defer n.mu.Unlock()
	n.running++
	n.most, n.starts = max(n.most, n.running), append(n.starts, first)
	return &process{node: n, ctx: ctx, next: first}, nil
}

func (n *testNode) failAt(fragment int, err error) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.faults[fragment] = err
}

// want checks how many processes run now, and at which fragments all processes have started.
func (n *testNode) want(running int, starts ...int) {
	n.t.Helper()
	time.Sleep(2 * exitTime)
	synctest.Wait()
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.running != running || (starts != nil && !slices.Equal(n.starts, starts)) {
		n.t.Fatalf("%s has %d processes and has started some at %v, want %d and %v", n.o.Name, n.running, n.starts, running, starts)
	}
}

// lastMade returns the fragment that a process has made last.
func (n *testNode) lastMade() int {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.made[len(n.made)-1]
}

func (n *testNode) bytesOnDisk() (size int64) {
	files, _ := os.ReadDir(n.o.Dir)
	for _, f := range files {
		if info, err := f.Info(); err == nil {
			size += info.Size()
		}
	}
	return size
}

// testCluster must be complete before the first request.
type testCluster struct {
	t     *testing.T
	nodes []*testNode
}

func (c *testCluster) add(name string, changes ...func(*testNode, *Options)) *testNode {
	n := &testNode{
		t: c.t, site: c, faults: map[int]error{}, dead: make(chan struct{}),
		abilities: ffmpeg.Abilities{Version: "5.1", Encoder: "libx264", Speed: 2, Threads: 2},
	}
	o := Options{Name: name, Site: "home", Cluster: n, Start: n.start, Abilities: func() ffmpeg.Abilities { return n.abilities },
		Dir: filepath.Join(c.t.TempDir(), "converted"), DiskSize: 1 << 20}
	for _, change := range changes {
		change(n, &o)
	}
	n.Service = Open(o)
	n.newFilm = func(*source, context.Context) (film, error) { return testFilm{n.abilities.Version}, nil }
	c.t.Cleanup(n.Close)
	c.nodes = append(c.nodes, n)
	return n
}

// Others also has dead nodes, as gossip has for some seconds.
func (n *testNode) Others() (list []Node) {
	for _, other := range n.site.nodes {
		if other != n {
			list = append(list, Node{ID: other.o.Name, Site: other.o.Site, Can: other.Can()})
		}
	}
	return list
}

func (n *testNode) Send(ctx context.Context, node string, message []byte) (io.ReadCloser, error) {
	to := n.site.nodes[slices.IndexFunc(n.site.nodes, func(n *testNode) bool { return n.o.Name == node })]
	isDead := func() bool {
		select {
		case <-to.dead:
			return true
		default:
			return false
		}
	}
	if !isDead() {
		if answer := to.Handle(ctx, message); !isDead() {
			return answer, nil
		} else {
			answer.Close()
		}
	}
	if to.frozen {
		select {
		case <-time.After(5 * time.Second):
		case <-ctx.Done():
		}
	}
	return nil, errors.New("no answer")
}

func (n *testNode) kill(frozen bool) {
	n.frozen = frozen
	close(n.dead)
	n.Close()
}

// onOneNode runs a test with a fake clock.
func onOneNode(t *testing.T, test func(*testing.T, *testNode), changes ...func(*testNode, *Options)) {
	synctest.Test(t, func(t *testing.T) { test(t, (&testCluster{t: t}).add("nas", changes...)) })
}

// player sends its requests to one node.
type player struct {
	node *testNode
	Request
}

// player returns a player of user 1 with a version of a file.
func (n *testNode) player(name string, file int32, version playback.Version) *player {
	return &player{n, Request{File: teleplay.File{ID: file, Message: file, Size: 1 << 30}, Version: version, Viewer: name, User: 1}}
}

func (p *player) get(ctx context.Context, kind Kind, number int) (Response, string, error) {
	r := p.Request
	r.Kind, r.Number = kind, number
	response, err := p.node.Get(ctx, r)
	if err != nil {
		return response, "", err
	}
	defer response.Body.Close()
	b, err := io.ReadAll(response.Body)
	want := fragmentBytes(response.Number)
	if r.Version.TS {
		want = append([]byte("init"), want...)
	} else if r.Version.FromZero {
		want = append([]byte("zero"), want...)
	}
	if int64(len(b)) != response.Size || (kind == Fragment && !bytes.Equal(b, want)) {
		p.node.t.Errorf("%s has got %q for %+v", p.Viewer, bytes.TrimSpace(b), response)
	}
	return response, string(b), err
}

// open loads the playlist for a start at a fragment, and the init section.
func (p *player) open(fragment int) *player {
	p.node.t.Helper()
	p.Time, p.Output = float64(4*fragment), ""
	for _, kind := range []Kind{Playlist, Init} {
		response, _, err := p.get(p.node.t.Context(), kind, 0)
		if err != nil {
			p.node.t.Fatalf("%s, %s: %v", p.Viewer, kind, err)
		}
		p.Output = response.Output
	}
	return p
}

// play gets the fragments from first to last, and returns the node that has made the last one.
func (p *player) play(first, last int) (node string) {
	p.node.t.Helper()
	for n := first; n <= last; n++ {
		response, _, err := p.get(p.node.t.Context(), Fragment, n)
		if err != nil || response.Number != n {
			p.node.t.Fatalf("%s, fragment %d: got fragment %d and the error %v", p.Viewer, n, response.Number, err)
		}
		node = response.Node
	}
	return node
}

// ask begins a request for a fragment. The result of the request is sent to the channel.
func (p *player) ask(fragment int) (result <-chan error, giveUp func()) {
	ctx, cancel := context.WithCancel(p.node.t.Context())
	ended := make(chan error, 1)
	go func() {
		_, _, err := p.get(ctx, Fragment, fragment)
		ended <- err
	}()
	time.Sleep(10 * time.Millisecond)
	return ended, cancel
}

func (p *player) wantError(fragment int, want *teleplay.Error) {
	p.node.t.Helper()
	_, _, err := p.get(p.node.t.Context(), Fragment, fragment)
	if !HasCode(err, want) || !errors.Is(err, want.Kind) || !strings.Contains(err.Error(), want.Detail) {
		p.node.t.Fatalf("%s, fragment %d: got the error %v, want %v", p.Viewer, fragment, err, want)
	}
}
