package embedded

import (
	"iter"
	"slices"
	"sort"

	"github.com/teleplay/teleplay/internal/media/container"
	"github.com/teleplay/teleplay/internal/media/facts"
)

const (
	// maxMoofs is how many moofs a window may have. Each one is in another chunk of a large film.
	maxMoofs = 6
	// maxUnindexed is the size of the largest fragmented film that is searched from its beginning.
	maxUnindexed = 64 << 20
)

// mp4 reads the samples of a subtitle track.
type mp4 struct {
	facts.Storage
	keyframes []facts.Keyframe // only for search
}

// entries leaves out the samples without text, which fill the time between two subtitles.
func (m mp4) entries(samples iter.Seq[container.Sample]) (entries []entry) {
	for s := range samples {
		if s.Size > 2 && s.Size <= maxPacket && len(entries) < maxEntries {
			entries = append(entries, entry{m.FilmTime(s.Time), m.FilmTime(s.Time + s.Duration), s.At, s.Size})
		}
	}
	return entries
}

func readSample(s *container.Scanner, e entry, _ map[int64]bool) iter.Seq[packet] {
	return slices.Values([]packet{{e.start, e.end, s.Head(e.at, e.at+e.size, maxPacket), e.at, int(e.size)}})
}

// search finds the subtitles of a window in a fragmented film, where each moof lists its own. Without an
// index of the moofs it begins at the first one.
func (m mp4) search(r *meter, from, to float64) (found packets, end float64) {
	s := r.scanner()
	moofs := container.Span{Data: startOfSearch(m.keyframes, from, m.First), End: r.size}
	next := sort.Search(len(m.keyframes), func(i int) bool { return m.keyframes[i].Time > from })
	for i := next; i+1 < len(m.keyframes); i++ {
		if k := m.keyframes[i]; k.Time >= to || i == next+maxMoofs {
			to, moofs.End = min(to, k.Time), m.keyframes[i+1].Offset // a subtitle may lie one moof later than its pictures
			break
		}
	}
	listed := 0 // a few bytes of a hostile moof can list many samples
	for kind, box := range s.Boxes(moofs) {
		if r.bytes() >= maxUnindexed || listed >= maxEntries {
			break
		} else if kind != "moof" {
			continue
		}
		samples := m.MoofSamples(s, box)
		listed += len(samples)
		for _, e := range m.entries(slices.Values(samples)) {
			if e.start >= to {
				return found, to
			} else if e.end > from && found.size < maxBody {
				for p := range readSample(s, e, nil) {
					found.add(p)
				}
			}
		}
	}
	return found, to
}
