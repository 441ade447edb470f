package evening_test

import (
	"context"
	"fmt"
	"math/rand/v2"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/freeport"
	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

const (
	round          = 5 * time.Minute
	roundsPerThird = 3
	downTime       = 15 * time.Second
)

// TestLongEvening keeps three nodes busy, and kills one in each round. No byte may be wrong, and the nodes may not use more
// of anything in the last third than in the second.
//
// The first third kills each node once. Then only the last node is killed, because a new process would hide what the two others leak.
func TestLongEvening(t *testing.T) {
	needs.Soak(t)
	needs.Program(t, "ffmpeg")
	e := newEvening(t)
	ctx, stop := context.WithCancel(t.Context())
	var viewers sync.WaitGroup
	defer viewers.Wait()
	defer stop()
	for i, film := range e.sendFilms() {
		viewers.Go(func() { e.seek(ctx, rand.New(rand.NewPCG(1, uint64(i))), film) })
	}
	converted := e.sendFilmsToConvert()
	viewers.Go(func() { e.watchConverted(ctx, rand.New(rand.NewPCG(2, 0)), converted) })

	var thirds [3]usage
	for i := range thirds {
		stopMeasuring := e.measure(&thirds[i])
		for n := i * roundsPerThird; n < (i+1)*roundsPerThird && !t.Failed(); n++ {
			e.runRound(n, e.nodes[min(n, len(e.nodes)-1)])
		}
		stopMeasuring()
	}
	t.Logf("%d seeks and %d converted fragments were right; %d requests failed while a node was away", e.seeks.Load(), e.fragments.Load(), e.excused.Load())
	if !t.Failed() {
		checkNoGrowth(t, thirds[1], thirds[2])
	}
}

type evening struct {
	*proctest.HomeSite
	nodes []*node // the first one leads

	seeks, fragments, excused atomic.Int64
}

type node struct {
	name, url, metrics string
	data, temporary    string // directories
	kill, start        func()
	changes            atomic.Int64 // odd from the kill until the node is back
}

func newEvening(t *testing.T) *evening {
	e := new(evening)
	add := func() (n *node, before string) {
		n = &node{metrics: fmt.Sprint("127.0.0.1:", freeport.For(t)), temporary: t.TempDir()}
		e.nodes = append(e.nodes, n)
		return n, fmt.Sprintf("export PRIVATE_BIND=%s TMPDIR='%s'", n.metrics, n.temporary)
	}
	leader, before := add()
	e.HomeSite = proctest.NewHomeSite(t, before, 2, "FFMPEG_PATH=", "JWT_EXPIRY_MINUTES=120")
	leader.name, leader.url, leader.data = "leader", e.URL, e.Data
	leader.kill, leader.start = func() { e.Node.Kill() }, e.StartLeader
	for range 2 {
		n, before := add()
		follower := e.Join(before)
		n.name, n.url, n.data = follower.Name, follower.URL, follower.Data
		n.kill, n.start = func() { follower.Kill() }, func() { e.StartFollower(follower) }
	}
	e.WaitOwners(len(e.nodes))
	return e
}

// runRound kills a node amid an upload, a scan and a backup, which must all succeed.
func (e *evening) runRound(number int, killed *node) {
	end := time.Now().Add(round)
	checks := []func(){e.startUpload(number), e.startScan(number), e.startBackup()}
	killed.changes.Add(1)
	killed.kill()
	_ = sleep.For(e.T.Context(), downTime)
	killed.start()
	e.WaitOwners(len(e.nodes))
	killed.changes.Add(1)
	for _, check := range checks {
		check()
	}
	e.T.Logf("round %d has killed %s, and its work was done with %v to spare", 1+number, killed.name, time.Until(end).Round(time.Second))
	_ = sleep.For(e.T.Context(), time.Until(end))
}

// stayUp returns a function that reports whether these nodes have been up ever since.
func stayUp(nodes ...*node) func() bool {
	changes := func() (sum int64, up bool) {
		up = true
		for _, n := range nodes {
			c := n.changes.Load()
			sum, up = sum+c, up && c%2 == 0
		}
		return sum, up
	}
	before, wereUp := changes()
	return func() bool {
		after, _ := changes()
		return wereUp && after == before
	}
}
