package api_test

import (
	"context"
	"runtime"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"github.com/teleplay/teleplay/catalog"
)

var ofLater = screenLimit{"x-later", 10}

// firstRequestAfter is how long a new leader serves before its first request.
const firstRequestAfter = 10 * time.Second

// compareFirstRequests compares the first Home and the first search with later ones, on one core. Each person gets a new
// leader, so that nobody profits from the requests of another. No catalog may have the library open.
func compareFirstRequests(b *testing.B, results *screenResults, l screenLibrary) {
	for _, person := range usualPeople {
		b.Run("first/"+person, func(b *testing.B) {
			defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1))
			earlier := newScreenServer(b, l) // logging in would fill caches of the new leader
			client := earlier.client(b, person)
			noError(b, earlier.db.Close())

			var ahead atomic.Int64
			s := &screenServer{screenLibrary: l, clients: map[string]*screenClient{person: client}}
			heap := liveHeap()
			s.lead(b, func() time.Time { return time.Now().Add(time.Duration(ahead.Load())) })
			client.address = s.address
			for b.Loop() {
				b.ReportMetric(l.cpuTimeOf(b, func() { time.Sleep(firstRequestAfter) }), "loading-cpu-ms")
			}
			b.ReportMetric(0, "ns/op")
			b.ReportMetric((liveHeap()-heap)/1e6, "loaded-MB")
			results.compareFirst(b, "start", s, person)

			for range 60 {
				ahead.Add(int64(time.Minute))
				s.db.Sweep(b.Context())
			}
			runtime.GC()
			results.compareFirst(b, "quiet-hour", s, person)
		})
	}
}

// lead opens the catalog and runs its background work, as a leader with 512 MB of memory does.
func (s *screenServer) lead(b *testing.B, now func() time.Time) {
	db, err := catalog.Lead(b.Context(), catalog.Options{URL: s.url, Now: now})
	noError(b, err)
	s.db, db.ProcessMemory = db, 512<<20
	ctx, stop := context.WithCancel(context.Background())
	done := make(chan error, 1)
	go func() { done <- db.Run(ctx) }()
	b.Cleanup(func() { stop(); <-done; _ = db.Close() })
	s.serve(b)
}

func (rs *screenResults) compareFirst(b *testing.B, after string, s *screenServer, person string) {
	for _, name := range []string{"home", "search-rare"} {
		visit := screenVisit{s, person, webScreens[slices.IndexFunc(webScreens, func(s screen) bool { return s.name == name })]}
		times := make([]float64, 6)
		for i := range times {
			times[i], _ = visit.load(b)
		}
		cell := after + "-" + name
		rs.report(b, cell, screenResult{ofLater, b.Name() + " " + cell, times[0], median(times[1:])})
	}
}

func liveHeap() float64 {
	var m runtime.MemStats
	runtime.GC()
	runtime.ReadMemStats(&m)
	return float64(m.HeapAlloc)
}
