package recent

import (
	"fmt"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/teleplay/teleplay/internal/testkit/needs"
)

func wantEntries(t *testing.T, m *Map[string, int], want string) {
	t.Helper()
	if got := fmt.Sprint(m.All()); got != "map["+want+"]" {
		t.Fatalf("the entries are %s, want %s", got, want)
	}
}

func TestFullMapForgetsTheLeastRecentlyUsed(t *testing.T) {
	m := &Map[string, int]{Max: 2}
	m.Delete("a")
	m.Put("a", 1)
	m.Put("b", 2)
	m.Put("b", 3)
	wantEntries(t, m, "a:1 b:3")
	m.Put("c", m.Get("a")+m.Get("unknown"))
	wantEntries(t, m, "a:1 c:1")
	m.Put("a", 4)
	m.Put("d", 5)
	wantEntries(t, m, "a:4 d:5")
	m.Delete("d")
	m.Put("e", 6)
	wantEntries(t, m, "a:4 e:6")
}

func TestEntriesExpire(t *testing.T) {
	try := func(t *testing.T, m *Map[string, int], pass func(time.Duration)) {
		m.PutFor("a", 1, time.Minute)
		m.PutFor("b", 2, time.Minute)
		pass(time.Minute - 1)
		m.PutFor("b", m.Get("a"), time.Minute)
		m.Put("c", 3)
		pass(1)
		if value, ok := m.Lookup("a"); ok || value != 0 {
			t.Errorf("an expired entry gives %d, %v", value, ok)
		}
		wantEntries(t, m, "b:1 c:3")
		pass(time.Hour)
		m.Put("d", 4)
		wantEntries(t, m, "c:3 d:4")
		if len(m.entries) != 2 {
			t.Errorf("%d entries use memory, want 2", len(m.entries))
		}
	}
	synctest.Test(t, func(t *testing.T) { try(t, &Map[string, int]{}, time.Sleep) })
	now := time.Unix(0, 0)
	try(t, &Map[string, int]{Now: func() time.Time { return now }}, func(d time.Duration) { now = now.Add(d) })
}

func TestConcurrentUseKeepsTheDefaultLimit(t *testing.T) {
	needs.RaceDetector(t)
	var m Map[int, int]
	var users sync.WaitGroup
	for user := range 4 {
		users.Go(func() {
			for i := range DefaultMax {
				m.Put(4*i+user, m.Get(4*i))
			}
		})
	}
	users.Wait()
	if n := len(m.All()); n != DefaultMax {
		t.Errorf("%d entries, want %d", n, DefaultMax)
	}
}

// A node looks up a token for each range of a film.
func TestReadingAllocatesNothing(t *testing.T) {
	needs.NoRaceDetector(t)
	var m Map[string, int]
	m.PutFor("a", 1, time.Hour)
	if n := testing.AllocsPerRun(100, func() { m.Get("a") }); n != 0 {
		t.Errorf("%v allocations, want none", n)
	}
}
