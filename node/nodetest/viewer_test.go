package nodetest_test

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/node"
)

const (
	// bitrate is the bitrate of all films in bytes per second: 8 Mbit/s.
	bitrate = 1e6
	// startBuffer is how long after the first byte the playback starts.
	startBuffer = time.Second
	// readAhead is how much playing time a player buffers at most.
	readAhead = 5 * time.Second
)

// viewer plays a film and checks each byte. It is an io.Writer that takes the bytes as fast as a
// player.
type viewer struct {
	c    *cluster
	name string
	film teleplay.File
	at   int64 // offset in the film of the next byte that the viewer expects

	openedAt  time.Time     // when the viewer opened the film, or last tried to
	firstByte time.Duration // how long the viewer waited for the first byte
	due       time.Time     // when the player needs the next byte
	stalls    []time.Duration
	wrong     bool
	moves     int // how often the viewer changed to another node, because its node had ended
}

// film returns a film with the given number of chunks.
func film(message int32, chunks int) teleplay.File {
	return teleplay.File{Message: message, Size: int64(chunks) * mib, Duration: float64(chunks) * mib / bitrate}
}

func (v *viewer) Write(p []byte) (int, error) {
	now := time.Now()
	if v.firstByte == 0 {
		v.firstByte = now.Sub(v.openedAt)
		v.due = now.Add(startBuffer)
	}
	if late := now.Sub(v.due); late > 0 {
		v.stalls = append(v.stalls, late)
		v.due = now
	}
	if !matchesFile(v.film, v.at, p) {
		v.wrong = true
	}
	v.at += int64(len(p))
	v.due = v.due.Add(time.Duration(float64(len(p)) / bitrate * float64(time.Second)))
	time.Sleep(time.Until(v.due) - readAhead)
	return len(p), nil
}

// longestStall returns the longest interruption of the playback.
func (v *viewer) longestStall() time.Duration {
	if len(v.stalls) == 0 {
		return 0
	}
	return slices.Max(v.stalls)
}

// play plays length bytes of a film at node m, starting at byte from. If the node ends, the viewer
// continues at another node. The test fails if bytes are wrong or missing.
func (c *cluster) play(m *member, name string, f teleplay.File, from, length int64) *viewer {
	c.t.Helper()
	v := &viewer{c: c, name: name, film: f, at: from, openedAt: time.Now()}
	end := min(from+length, f.Size)
	for v.at < end {
		m.open(f)
		owners := m.cluster.Owners(f.ChunkAt(v.at).ID)
		unavailable := c.telegramUnavailable(m, owners)
		start := v.at
		r := m.engine.View(name, f, teleplay.Range{Start: start, Length: end - start})
		_, err := r.WriteTo(v)
		r.Close()
		if err == nil {
			break
		}
		e, ok := errors.AsType[*teleplay.Error](err)
		isTemporary := ok && ((e.Code == "upstream_busy" && e.Retry > 0) || e.Code == "upstream_timeout")
		if isTemporary && v.at == start && (unavailable || c.telegramUnavailable(m, owners)) {
			time.Sleep(max(e.Retry, time.Second)) // like real players, the viewer waits and tries again, also at the next node after its own has died
			v.openedAt = time.Now()
			continue
		}
		if !m.dead.Load() {
			c.t.Errorf("%s at node %d: byte %d of film %d did not arrive, error %v", name, m.number, v.at, f.Message, err)
			break
		}
		others := c.alive()
		if len(others) == 0 {
			c.t.Errorf("%s cannot continue, because no node is running", name)
			break
		}
		m = others[v.moves%len(others)]
		v.moves++
	}
	if v.wrong {
		c.t.Errorf("%s got wrong bytes of film %d", name, f.Message)
	}
	return v
}

// open records that a client of this node reads the film.
func (m *member) open(f teleplay.File) {
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, s := range f.Posts() {
		m.opened[s.Message] = true
	}
}

// telegramUnavailable returns whether Telegram may now return errors to all nodes that could fetch
// a chunk for m: m itself and the chunk's owner and successor, if m can reach them.
func (c *cluster) telegramUnavailable(m *member, k node.Owners) bool {
	return !slices.ContainsFunc(c.alive(), func(o *member) bool {
		reachable := (o.id == k.Owner || o.id == k.Successor) && m.wire.Ready(o.id) && !c.net.Disconnected(host(m.number), host(o.number))
		return !o.bots.hasErrors() && (o == m || reachable)
	})
}

// playAtOnce lets this number of viewers play the same film at the same time, spread over all
// nodes. It returns when they have finished.
func (c *cluster) playAtOnce(viewers int, f teleplay.File) []*viewer {
	list := make([]*viewer, viewers)
	done := make(chan struct{})
	for i := range list {
		go func() {
			list[i] = c.play(c.members[i%len(c.members)], fmt.Sprint("viewer ", i), f, 0, f.Size)
			done <- struct{}{}
		}()
	}
	for range list {
		<-done
	}
	return list
}
