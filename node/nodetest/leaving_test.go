package nodetest_test

import (
	"fmt"
	"io"
	"sync"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// TestPlayersLeaveAtOnce: soon after 30 players have left that each took 1 MiB, Telegram sends nothing
// more, also if other nodes have downloaded for them.
func TestPlayersLeaveAtOnce(t *testing.T) {
	needs.RaceDetector(t)
	for _, nodes := range []int{1, 3} {
		t.Run(fmt.Sprint(nodes), func(t *testing.T) {
			runCluster(t, testSeed(t), nodes, func(t *testing.T, c *cluster) {
				settle()
				var started, ended sync.WaitGroup
				var readers []io.Closer
				for i := range 30 {
					m, f := c.alive()[i%nodes], film(int32(i+1), 100)
					m.open(f)
					r := m.engine.View(fmt.Sprint(i), f, teleplay.Range{Length: f.Size})
					readers = append(readers, r)
					started.Add(1)
					ended.Go(func() {
						if _, err := io.CopyN(io.Discard, r, mib); err != nil {
							t.Error(err)
						}
						started.Done()
						io.Copy(io.Discard, r) // like the socket's buffer, which takes more
					})
				}
				started.Wait()
				for _, r := range readers {
					r.Close()
				}
				ended.Wait()
				time.Sleep(150 * time.Millisecond)
				sent := c.telegram.sent()
				time.Sleep(5 * time.Second)
				if more := c.telegram.sent() - sent; more > 0 {
					t.Errorf("Telegram sent %d bytes later than 150 ms after the players had left", more)
				}
			})
		})
	}
}
