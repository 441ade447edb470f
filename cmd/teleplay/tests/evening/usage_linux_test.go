package evening_test

import (
	"context"
	"io/fs"
	"maps"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/proctest"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/sleep"
)

// usage has the samples of one third. A key is like "leader: goroutines".
type usage map[string][]float64

var metrics = map[string]string{"memory": "process_resident_memory_bytes", "goroutines": "go_goroutines", "open files": "process_open_fds"}

// measure takes samples until stop is called.
func (e *evening) measure(into *usage) (stop func()) {
	u := usage{}
	ctx, cancel := context.WithCancel(e.T.Context())
	var sampler sync.WaitGroup
	sampler.Go(func() {
		for sleep.For(ctx, 3*time.Second) == nil {
			for _, n := range e.nodes {
				for what, value := range n.sample() {
					u[n.name+": "+what] = append(u[n.name+": "+what], value)
				}
			}
		}
	})
	return func() {
		cancel()
		sampler.Wait()
		*into = u
	}
}

func (n *node) sample() map[string]float64 {
	values := map[string]float64{"files beside the cache": countFiles(n.data) + countFiles(n.temporary)}
	for what, name := range metrics {
		if value, ok := proctest.MetricAt(&http.Client{Timeout: time.Second}, n.metrics, name); ok {
			values[what] = value
		}
	}
	if log, err := os.Stat(filepath.Join(n.data, config.DefaultDatabase+"-wal")); err == nil {
		values["log of the database"] = float64(log.Size())
	}
	return values
}

// countFiles leaves out the cache, and the files of conversions that may still be running.
func countFiles(dir string) (count float64) {
	_ = filepath.WalkDir(dir, func(path string, _ fs.DirEntry, _ error) error { // files come and go meanwhile
		if path == filepath.Join(dir, "cache") {
			return fs.SkipDir
		}
		info, err := os.Lstat(path)
		if err == nil && (filepath.Dir(path) != filepath.Join(dir, "converted") || time.Since(info.ModTime()) > conversionLife) {
			count++
		}
		return nil
	})
	return count
}

// checkNoGrowth compares the lower quartiles. A leak raises them, but a busy moment does not.
func checkNoGrowth(t *testing.T, second, last usage) {
	const noise = 1.1
	quartile := func(samples []float64) float64 { return slices.Sorted(slices.Values(samples))[len(samples)/4] }
	if want := 3*(len(metrics)+1) + 1; len(second) != want || len(last) != want { // only the leader has a database
		t.Fatalf("the thirds have %d and %d figures, want %d", len(second), len(last), want)
	}
	for _, name := range slices.Sorted(maps.Keys(second)) {
		before, after := quartile(second[name]), quartile(last[name])
		t.Logf("%-35s %10.0f, then %10.0f", name, before, after)
		if after > before*noise {
			t.Errorf("%s has grown from %.0f to %.0f", name, before, after)
		}
	}
}
