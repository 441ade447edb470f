package operation_test

import (
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/testkit/cgroup"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

// newMemoryCgroup creates a cgroup with this memory limit in bytes and returns its directory. This
// needs root.
func newMemoryCgroup(t *testing.T, limit int64) string {
	t.Helper()
	dir, err := cgroup.New(limit)
	if err != nil {
		needs.MissingRight(t, "making a cgroup needs root")
	}
	t.Cleanup(func() {
		if err := os.Remove(dir); err != nil {
			t.Error(err)
		}
	})
	return dir
}

// TestMemoryLimitWith200Viewers starts 200 streams at different positions on a node that may use
// 512 MB of memory. About half of the clients read 2 MiB, and the others read nothing. The node
// must not use more than 90 % of this memory.
func TestMemoryLimitWith200Viewers(t *testing.T) {
	needs.Soak(t)
	needs.NoRaceDetector(t) // it needs several times the memory
	const limit, viewers, each = 512 << 20, 200, 2 << 20
	group := newMemoryCgroup(t, limit)
	f := proctest.NewFixtureUnder(t, "echo $$ > "+group+"/cgroup.procs", []string{"CACHE_MEMORY="})
	if b, _ := os.ReadFile(filepath.Join(group, "cgroup.procs")); strings.TrimSpace(string(b)) != fmt.Sprint(f.Node.Cmd.Process.Pid) {
		t.Fatalf("the cgroup must have only the node, but has the processes %q", b)
	}
	id := f.SendSynthetic(5, 4<<30-1, 0)
	var all sync.WaitGroup
	for starter := range 8 {
		all.Go(func() {
			for i := starter; i < viewers; i += 8 {
				film, err := f.StartStream(id, int64(i)*20<<20)
				if err == nil && i/8%2 == 0 {
					_, err = io.CopyN(io.Discard, film, each)
				}
				if err != nil {
					t.Error(err)
					return
				}
			}
		})
	}
	all.Wait()
	checkOK(f, "/ready")
	if most := f.Node.MemoryBytes(t, "VmHWM"); most > limit/10*9 {
		t.Errorf("the node used %d MB of memory, want at most 90 %% of its limit", most>>20)
	}
}

// TestCacheReplacementMemory reads a film that is several times as large as the memory cache. The
// node may use 1.35 times the memory of the cached chunks and of the read-ahead, and 16 MB for
// everything else. The pages of the program's file do not count: the kernel maps as many as it likes, and can drop them.
func TestCacheReplacementMemory(t *testing.T) {
	needs.NoRaceDetector(t)      // it needs several times the memory
	const data = 128<<20 + 8<<20 // bytes of CACHE_MEMORY plus the read-ahead of one viewer
	size := int64(512 << 20)
	if needs.LongVariant() {
		size = 4<<30 - 1
	}
	f := proctest.NewFixtureUnder(t, ":", []string{"CACHE_MEMORY=128MiB", "GOGC="}) // with GOGC, the node would not tune its garbage collection
	if _, _, err := f.Get(f.SendSynthetic(7, size, 0), "", io.Discard); err != nil {
		t.Fatal(err)
	}
	program := f.Node.MemoryBytes(t, "RssFile") + f.Node.MemoryBytes(t, "RssShmem") // the second is for a file on tmpfs
	most := f.Node.MemoryBytes(t, "VmHWM") - program
	t.Logf("the node used at most %d MB of memory, and %v of CPU time, to send a film of %d MB", most>>20, cpuTime(t, f.Node), size>>20)
	if most > data/100*135+16<<20 {
		t.Errorf("the node used too much memory: %d MB for %d MB of chunks", most>>20, data>>20)
	}
}

// TestFileDescriptorLimit opens more connections than a node with 256 file descriptors can accept.
// The node must use little CPU time and continue its streams. When other clients have left, it must
// accept new ones.
func TestFileDescriptorLimit(t *testing.T) {
	timed := needs.IdleMachine(t)
	t.Parallel()
	f := proctest.NewFixtureUnder(t, "ulimit -n 256", nil)
	id := f.SendSynthetic(6, 64<<20, 0)
	playing, err := f.StartStream(id, 0)
	if err != nil {
		t.Fatal(err)
	}
	var crowd []net.Conn
	for range 300 {
		c, err := net.Dial("tcp", strings.TrimPrefix(f.URL, "http://"))
		if err != nil {
			t.Fatal(err)
		}
		defer c.Close()
		crowd = append(crowd, c)
	}
	wait.Until(t, "the node has no file descriptor left", func() bool { return strings.Contains(f.Node.Log(), "for new connections, waiting") })
	if _, err := io.CopyN(io.Discard, playing, 32<<20); err != nil {
		t.Errorf("the running stream failed while the node had no file descriptor left: %v", err)
	}
	// The node may first finish other work. If it tried to accept connections in an endless loop,
	// it would use much CPU time in each second.
	wait.Until(t, "the node uses little CPU time", func() bool {
		before := cpuTime(t, f.Node)
		<-time.After(time.Second) // the test measures CPU time, so it must wait for a real second
		return cpuTime(t, f.Node)-before <= 100*time.Millisecond
	})
	for _, c := range crowd {
		_ = c.Close()
	}
	left := time.Now()
	checkOK(f, "/health")
	if took := time.Since(left); timed && took > 5*time.Second {
		t.Errorf("a new client waited for %v after the others had left, want at most 5 s", took)
	}
}

// cpuTime returns the CPU time that process p has used since its start.
func cpuTime(t *testing.T, p *proctest.Process) time.Duration {
	t.Helper()
	b, err := os.ReadFile(fmt.Sprintf("/proc/%d/stat", p.Cmd.Process.Pid))
	if err != nil {
		t.Fatal(err)
	}
	_, rest, _ := strings.Cut(string(b), ") ")
	field := strings.Fields(rest)
	user, _ := strconv.Atoi(field[11])
	system, _ := strconv.Atoi(field[12])
	return time.Duration(user+system) * 10 * time.Millisecond // Linux counts CPU time in units of 10 ms
}

// checkOK sends a request on a new connection and checks that its HTTP status is 200.
func checkOK(f *proctest.Fixture, path string) {
	f.T.Helper()
	client := http.Client{Transport: &http.Transport{DisableKeepAlives: true}, Timeout: wait.Limit}
	res, err := client.Get(f.URL + path)
	if err != nil {
		f.T.Fatal(err)
	}
	_ = res.Body.Close()
	if res.StatusCode != http.StatusOK {
		f.T.Errorf("the request %s returned HTTP status %d, want 200", path, res.StatusCode)
	}
}
