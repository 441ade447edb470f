package embedded

import (
	"bytes"
	"sort"

	"github.com/teleplay/teleplay/internal/media/container"
	"github.com/teleplay/teleplay/internal/media/facts"
)

const (
	// leadIn is how many seconds before a window a subtitle is looked for whose length the index does not tell.
	leadIn = 10
	// disorder is by how many seconds a block may lie behind later ones, as pictures do that are decoded out of order.
	// A search that has bytes left allows for rareDisorder.
	disorder, rareDisorder = 0.5, 3
	// maxSearch is how many bytes one search reads at most: 25 s of a film of 80 Mbit/s.
	maxSearch = 256 << 20
)

// search finds the subtitles of a window that the index does not list, by reading the header of each block.
// From the last keyframe on, the player needs the same bytes for its picture.
func (m matroska) search(r *meter, from, to float64) (found packets, end float64) {
	start := startOfSearch(m.keyframes, from, m.First)
	if len(m.keyframes) == 0 {
		start = m.bisect(r, from)
	}
	s, reached := r.scanner(), int64(0) // reached is where the search has passed the second from
	for b := range s.Blocks(start) {
		time := m.FilmTime(b.Time)
		if reached == 0 && time >= from {
			reached = b.Data
		}
		complete := time - disorder // the search has seen all subtitles before this second
		if time-rareDisorder >= to || (complete > from+disorder && (b.Data-reached > windowBytes || found.size >= maxBody)) {
			return found, min(complete, to)
		}
		if r.bytes() >= maxSearch {
			break
		}
		if b.Track == m.Number && found.size < 2*maxBody {
			found.add(m.packet(s, b, time))
		}
	}
	return found, to
}

// startOfSearch returns the offset of the last keyframe before a second, or of an earlier one if that costs
// few bytes. first is where the pictures of the film begin.
func startOfSearch(keyframes []facts.Keyframe, time float64, first int64) int64 {
	last := sort.Search(len(keyframes), func(i int) bool { return keyframes[i].Time > time }) - 1
	i := last
	for i > 0 && keyframes[i].Time > time-leadIn && keyframes[last].Offset-keyframes[i-1].Offset <= windowBytes {
		i--
	}
	if i <= 0 {
		return first
	}
	return keyframes[i].Offset
}

// bisect does what startOfSearch does in a film without any index. Each window tries the same places first,
// so most of them are in the cache.
func (m matroska) bisect(r *meter, time float64) int64 {
	const near = windowBytes / 4
	low, high := m.First, r.size
	for high-low > near {
		middle := low + (high-low)/2
		if at, ticks := clusterIn(r, middle, high); at != 0 && m.FilmTime(ticks) <= time {
			low = at
		} else {
			high = middle
		}
	}
	if low-m.First <= near {
		return m.First
	}
	if at, _ := clusterIn(r, low-near, low); at != 0 {
		return at
	}
	return low
}

// clusterIn returns the offset and the time of the first Cluster between two offsets, or 0 if none is near the first.
func clusterIn(r *meter, from, end int64) (at, time int64) {
	const step = 128 << 10
	s := r.scanner()
	for end = min(end, from+2*windowBytes); from < end && r.bytes() < maxSearch/2; from += step {
		piece := s.Bytes(from, min(from+step+int64(len(container.ClusterID))-1, s.Size))
		for i := 0; ; i++ {
			n := bytes.Index(piece[i:], []byte(container.ClusterID))
			if i += n; n < 0 || from+int64(i) >= end {
				break
			}
			if time, ok := s.ClusterTime(from + int64(i)); ok {
				return from + int64(i), time
			}
		}
	}
	return 0, 0
}
