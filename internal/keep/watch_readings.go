package keep

import (
	"context"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/teleplay/teleplay/internal/media/filetype"
	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	// sampleInterval is how often a node looks where its players are.
	sampleInterval = time.Second
	// A player reads between slowestPace and fastestPace times the film's average rate, and up to readSlack bytes more,
	// which fill the buffers on its way. A download is faster, and a scan jumps. If the film's length is unknown, both
	// limits are wider by the factor unknownPace.
	slowestPace, fastestPace, unknownPace = 0.25, 1.5, 3
	readSlack                             = 4 << 20
	// maxReadings limits the players that one node follows.
	maxReadings = 1024
)

// Reading is the position of a player that reads a film steadily. Nodes send it to each other as JSON.
type Reading struct {
	Viewer
	Offset int64 `json:"offset"`
}

// Readings finds the players among the clients of one node, also those that report no progress. The zero value is
// ready, and any goroutine may use it.
type Readings struct {
	mu      sync.Mutex
	players map[Viewer]*player
}

// player is a client that reads a film, over any number of requests.
type player struct {
	file    teleplay.File
	streams []*playerStream // the open ones, oldest first
	ended   playerStream    // the last stream that has moved and ended since the last sample
	active  bool            // true = it has had a stream since the last sample
	seen    time.Time       // the last sample at which it was active
	offset  int64

	// Since steadySince, when it was at steadyFrom, it has neither jumped nor been too fast.
	steadySince time.Time
	steadyFrom  int64
	watching    bool
}

type playerStream struct {
	position func() int64
	last     int64 // the position at the last sample
	moved    bool  // true = that differed from the position before
}

func (s *playerStream) sample() {
	at := s.position()
	s.last, s.moved = at, at != s.last
}

// Add follows a stream of a file until end is called. position returns the offset of the stream's next byte.
func (r *Readings) Add(v Viewer, f teleplay.File, position func() int64) (end func()) {
	r.mu.Lock()
	defer r.mu.Unlock()
	p, s := r.players[v], &playerStream{position: position, last: position()}
	if p == nil {
		if !mayBeVideo(f) || len(r.players) >= maxReadings {
			return func() {}
		}
		if r.players == nil {
			r.players = map[Viewer]*player{}
		}
		p = &player{offset: s.last, steadyFrom: s.last, steadySince: time.Now()}
		r.players[v] = p
	}
	if s.last <= p.steadyFrom && s.last < p.offset { // a jump back, which the samples miss if the stream is fast
		p.steadySince, p.steadyFrom = time.Now(), s.last
	}
	p.file, p.streams, p.active = f, append(p.streams, s), true
	return sync.OnceFunc(func() {
		r.mu.Lock()
		defer r.mu.Unlock()
		p.streams = slices.DeleteFunc(p.streams, func(other *playerStream) bool { return other == s })
		s.sample()
		if s.moved {
			p.ended = playerStream{last: s.last, moved: true}
		}
	})
}

// mayBeVideo judges by the type and the name too, because the file of a ticket has no kind.
func mayBeVideo(f teleplay.File) bool {
	return f.Kind == teleplay.Video || (f.Kind == "" && (strings.HasPrefix(f.MIME, "video/") || filetype.Kind(f.Name) == string(teleplay.Video)))
}

// Run calls report about once a second while players watch, until ctx ends.
func (r *Readings) Run(ctx context.Context, report func(context.Context, []Reading)) {
	for sleep.For(ctx, sampleInterval) == nil {
		if list := r.sample(); len(list) > 0 {
			report(ctx, list)
		}
	}
}

// sample returns the players that watch and have had a stream since the last call. A paused player keeps its stream.
func (r *Readings) sample() (list []Reading) {
	r.mu.Lock()
	defer r.mu.Unlock()
	for v, p := range r.players {
		if !p.active {
			// A client that has read only once, as in a scan, need not be remembered for long.
			if idle := time.Since(p.seen); idle >= leaveTime || (!p.watching && idle >= leaveTime/4) {
				delete(r.players, v)
			}
			continue
		}
		p.seen = time.Now()
		if offset, moved := p.sampleStreams(); moved {
			p.moveTo(offset)
		}
		if p.watching {
			list = append(list, Reading{v, p.offset})
		}
	}
	return list
}

// sampleStreams returns the position of the newest stream that has moved since the last call.
func (p *player) sampleStreams() (offset int64, moved bool) {
	offset, moved = p.ended.last, p.ended.moved
	for _, s := range p.streams {
		s.sample()
		if s.moved {
			offset, moved = s.last, true
		}
	}
	p.ended, p.active = playerStream{}, len(p.streams) > 0
	return offset, moved
}

// moveTo notes a new position, and decides whether the client watches the film.
func (p *player) moveTo(offset int64) {
	p.offset = offset
	slowest, fastest := slowestPace, fastestPace
	if p.file.Duration == 0 {
		slowest, fastest = slowest/unknownPace, fastest*unknownPace
	}
	steady, read := time.Since(p.steadySince), offset-p.steadyFrom
	switch {
	case read < 0 || read > bytesIn(p.file, fastest*steady.Seconds())+readSlack:
		p.steadySince, p.steadyFrom = time.Now(), offset
	case steady < watchTime:
	case read >= bytesIn(p.file, slowest*steady.Seconds()):
		p.watching = true
	default: // it may have begun after a long pause
		p.steadySince, p.steadyFrom = time.Now(), offset
	}
}
