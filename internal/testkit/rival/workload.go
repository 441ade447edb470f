package rival

import (
	"iter"
	"math"
	"math/rand/v2"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// Workload simulates people who watch films from one library. Workloads with equal fields always
// give the same reads.
type Workload struct {
	Titles, Viewers int
	Hours           float64
	Seed            uint64
}

// DefaultWorkload returns the simulation with which the benchmarks compare eviction policies.
func DefaultWorkload(seed uint64) Workload {
	return Workload{Titles: 600, Viewers: 12, Hours: 60, Seed: seed}
}

// Read is one read of a chunk by a simulated viewer.
type Read struct {
	Viewer int
	Chunk  teleplay.ChunkID
	Last   uint16 // index of the film's last chunk
	How    How
	Ends   bool // whether the viewer stops watching the film after this read
}

// How says how a viewer came to a chunk.
type How uint8

const (
	Onward How = iota // the chunk follows the one that the viewer read before
	Again             // the viewer reads the same chunk again, because players request less than a chunk at a time
	Back              // the chunk is the first one after a seek backwards
	Jump              // the chunk is the first one after a seek forwards, or of a new film
)

const (
	zipfExponent = 0.9 // exponent of Zipf's law for the popularity of films
	skimSpeed    = 8   // viewers who copy a film or skim through it read it this many times faster than viewers who play it
)

// viewer is one simulated viewer.
type viewer struct {
	at         float64 // when the viewer reads next, in hours since the simulation began
	film       int
	next       int
	how        How
	chunkHours float64
	halves     bool // whether the player requests half a chunk at a time
	skims      bool
	halfRead   bool
}

// simulation is the state of a running simulation of viewers.
type simulation struct {
	Workload
	rnd        *rand.Rand
	sizes      []int     // size of each film in chunks
	ranks      []int     // indexes of the films, the most popular first
	cumulative []float64 // for each rank, the sum of the popularity weights of all films up to that rank
	drifted    float64   // simulated time in hours up to which films have changed their popularity
}

// Reads returns all simulated reads in the order of time.
func (h Workload) Reads() iter.Seq[Read] {
	return func(yield func(Read) bool) {
		s := &simulation{Workload: h, rnd: rand.New(rand.NewPCG(h.Seed, 0))}
		sum := 0.0
		for i := range h.Titles {
			s.sizes = append(s.sizes, s.randomSize())
			sum += math.Pow(float64(i+1), -zipfExponent)
			s.cumulative = append(s.cumulative, sum)
		}
		s.ranks = s.rnd.Perm(h.Titles)
		all := make([]viewer, h.Viewers)
		for i := range all {
			s.pickFilm(&all[i])
			all[i].at = s.rnd.Float64()
		}
		for {
			now := 0
			for i := range all {
				if all[i].at < all[now].at {
					now = i
				}
			}
			v := &all[now]
			if v.at >= h.Hours {
				return
			}
			s.drift(v.at)
			r := Read{
				Viewer: now,
				Chunk:  teleplay.ChunkID{Message: int32(1 + v.film), Index: uint16(v.next)},
				Last:   uint16(s.sizes[v.film] - 1),
				How:    v.how,
			}
			r.Ends = !s.step(v)
			if !yield(r) {
				return
			}
		}
	}
}

// randomSize returns the random size of an episode or a film, in chunks.
func (s *simulation) randomSize() int {
	if s.rnd.IntN(3) > 0 {
		return 100 + s.rnd.IntN(300)
	}
	return 500 + s.rnd.IntN(1000)
}

// drift moves a random film to another popularity rank, four times in each simulated hour.
func (s *simulation) drift(hour float64) {
	for ; s.drifted < hour; s.drifted += 0.25 {
		from, to := s.rnd.IntN(s.Titles), s.randomRank()
		title := s.ranks[from]
		s.ranks = append(s.ranks[:from], s.ranks[from+1:]...)
		s.ranks = append(s.ranks[:to], append([]int{title}, s.ranks[to:]...)...)
	}
}

func (s *simulation) randomRank() int {
	x := s.rnd.Float64() * s.cumulative[len(s.cumulative)-1]
	for i, w := range s.cumulative {
		if x < w {
			return i
		}
	}
	return len(s.cumulative) - 1
}

func (s *simulation) pickFilm(v *viewer) {
	*v = viewer{
		at:         v.at + 0.5*s.rnd.ExpFloat64(),
		film:       s.ranks[s.randomRank()],
		how:        Jump,
		chunkHours: (2 + 3*s.rnd.Float64()) / 3600,
		halves:     s.rnd.IntN(3) > 0,
		skims:      s.rnd.IntN(12) == 0,
	}
	switch {
	case v.skims:
		v.chunkHours /= skimSpeed
	case s.rnd.IntN(4) == 0: // every fourth viewer continues a film in the middle
		v.next = s.rnd.IntN(s.sizes[v.film])
	}
}

// step moves a viewer to the next read. It returns false if the next read is in another film.
func (s *simulation) step(v *viewer) bool {
	if v.halves && !v.halfRead {
		v.halfRead, v.how = true, Again
		v.at += v.chunkHours / 2
		return true
	}
	v.halfRead = false
	v.at += v.chunkHours
	from, last := v.next, s.sizes[v.film]-1
	v.next, v.how = from+1, Onward
	if !v.skims {
		switch p := s.rnd.IntN(1000); {
		case p < 1: // after one chunk in 1000, the viewer stops watching the film
			v.next = last + 1
		case p < 8 && from > 0:
			v.next, v.how = max(0, from-2-int(12*s.rnd.ExpFloat64())), Back
		case p < 13:
			v.next, v.how = from+10+s.rnd.IntN(200), Jump
		}
	}
	if v.next > last {
		s.pickFilm(v)
		return false
	}
	return true
}
