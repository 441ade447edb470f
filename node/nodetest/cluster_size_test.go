package nodetest_test

import (
	"fmt"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/ring"
)

// TestGrowth: an additional node costs the other nodes little, and only its share of the extents
// moves. With TELEPLAY_SOAK=1 and -v, the test prints a table for 1 to 10 nodes:
//
//   - first byte: median and 95th percentile of seeks on all nodes. First no node has read the films
//     (cold), then another node has read them (again). Computing takes no simulated time.
//   - read from other nodes: bytes between nodes, relative to the length of 10 films that are played
//     one after the other
//   - CPU: CPU time of all nodes, the simulated Telegram and the viewers, for each MiB of these films
//   - gossip: what each node sends while nothing happens, without the headers of IP and UDP or TCP
//   - extents moved: how many extents have another owner since the last node joined, and the new
//     node's fair share
func TestGrowth(t *testing.T) {
	const extents = 20_000
	most, idle, chunks := 3, time.Minute, 12
	if needs.LongVariant() {
		most, idle, chunks = 10, 10*time.Minute, 30
	}
	lines := []string{
		"       first byte, ms        read from       CPU   gossip, each node   extents moved",
		"nodes  cold       again      other nodes  ms/MiB   packets/s     B/s   by the last one",
	}
	var before [extents]ring.NodeID
	for n := 1; n <= most; n++ {
		runCluster(t, 1, n, func(t *testing.T, c *cluster) {
			// Just after their start the nodes send more gossip, which is not measured.
			time.Sleep(time.Minute)
			quiet := c.net.Sent(ring.DefaultPort)
			time.Sleep(idle)
			said := c.net.Sent(ring.DefaultPort)
			packets := float64(said.Count-quiet.Count) / idle.Seconds() / float64(n)
			gossip := float64(said.Bytes-quiet.Bytes) / idle.Seconds() / float64(n)

			var cold, warm durations
			if needs.LongVariant() { // the times of these seeks are only needed for the table that the test prints
				cold = c.seeks(c.members, 100*time.Millisecond, 20*time.Second, new(newFilms).next)
				again := new(newFilms)
				again.next() // skip one film, so that each film is requested from another node than before
				warm = c.seeks(c.members, 100*time.Millisecond, 19*time.Second, again.next)
			}

			const viewers = 10
			over, cpu, others := c.net.Sent(ring.DefaultPort+1).Bytes, cpuTime(t), 0
			for i := range viewers {
				f := film(int32(1+i), chunks)
				m := c.members[i%n]
				m.open(f)
				r := m.engine.Open(f, teleplay.Range{Length: f.Size})
				v := &viewer{film: f}
				if _, err := r.WriteTo(&fastClient{v}); err != nil || v.wrong {
					t.Errorf("film %d did not arrive correctly; wrong content: %v, error %v", f.Message, v.wrong, err)
				}
				r.Close()
				for k := range chunks {
					if id := (teleplay.ChunkID{Message: f.Message, Index: uint16(k)}); string(m.Snapshot().Owners(id).Owner) != m.id {
						others++
					}
				}
			}
			cpu = cpuTime(t) - cpu
			over = c.net.Sent(ring.DefaultPort+1).Bytes - over

			moved, s := 0, c.members[0].Snapshot()
			for i := range before {
				owner := s.Owners(teleplay.ChunkID{Message: int32(1 + i)}).Owner
				if owner != before[i] {
					before[i] = owner
					moved++
				}
			}
			from, share := 100*float64(over)/float64(viewers*chunks*mib), 100/float64(n)
			elsewhere := 100 * float64(others) / float64(viewers*chunks)
			by := 100 * float64(moved) / extents
			lines = append(lines, fmt.Sprintf("%5d  %-4.0f %-4.0f  %-4.0f %-4.0f  %9.0f %%  %6.1f  %9.1f  %6.0f   %4.1f %% of %.1f %%",
				n, ms(cold.percentile(50)), ms(cold.percentile(95)), ms(warm.percentile(50)),
				ms(warm.percentile(95)), from, ms(cpu)/float64(viewers*chunks), packets, gossip, by, share))
			if from > 1.02*elsewhere || gossip > 300*float64(n) || by > 1.25*share+1 {
				t.Errorf(
					"with %d nodes, one of these figures is too high: %.1f %% of all bytes come from other nodes, which own %.1f %% of the chunks; each node sends %.0f B/s of gossip; %.1f %% of the extents have another owner since the last node joined",
					n, from, elsewhere, gossip, by)
			}
		})
	}
	t.Log("\n" + strings.Join(lines, "\n"))
}

func ms(d time.Duration) float64 { return float64(d) / float64(time.Millisecond) }

// cpuTime returns the CPU time that this process has used.
func cpuTime(t *testing.T) time.Duration {
	t.Helper()
	var u syscall.Rusage
	if err := syscall.Getrusage(syscall.RUSAGE_SELF, &u); err != nil {
		t.Fatal(err)
	}
	return time.Duration(u.Utime.Nano() + u.Stime.Nano())
}
