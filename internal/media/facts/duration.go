package facts

import (
	"bytes"
	"cmp"
	"slices"

	"github.com/teleplay/teleplay/internal/media/container"
)

// statedDuration returns the duration in the header of the film, or that of its pictures and sounds if it is shorter.
func (m *mp4) statedDuration() float64 {
	duration := container.HeaderDuration(m.s.Content(m.s.Find(m.moov, "mvhd"), 32))/m.rate - m.start
	var end float64 // a subtitle track may be much longer than the film
	for _, t := range slices.Concat(m.video, m.audio) {
		end = max(end, float64(container.Field(m.s.Content(m.s.Find(t.trak, "tkhd"), 36), 20, 28, 8))/m.rate)
	}
	if end > m.start && (end-m.start < duration || duration <= 0) {
		duration = end - m.start
	}
	return duration
}

// fragmentedDuration returns the film time at which the last moof with pictures ends, or 0.
func (m *mp4) fragmentedDuration() float64 {
	tracks := slices.Concat(m.video, m.audio)
	if len(tracks) == 0 {
		return 0
	}
	if m.end == 0 {
		if last, found := m.lastMoof(tracks[0], m.s.Size); found {
			m.end = tracks[0].clock(last.end)
		}
	}
	if m.end == 0 { // the last moof is very large, or does not state its time
		if entries := m.indexEntries(tracks[0]); len(entries) > 0 {
			entry := entries[len(entries)-1]
			last, _ := m.trackIn(m.moofAt(entry.at), tracks[0])
			m.end = tracks[0].clock(max(last.end, entry.time))
		}
	}
	stated := container.FragmentedDuration(m.s.Content(m.s.Find(m.moov, "mvex", "mehd"), 12)) / m.rate
	return cmp.Or(inRange(m.end-m.start, 0, maxSeconds), stated)
}

// duration returns the stated duration of the film, or measures it if that is doubtful. keyframes are sorted.
func (m *matroska) duration(keyframes []Keyframe) float64 {
	stated := m.s.Float(m.s.Child(m.body.Find(container.IDInfo), container.IDDuration))
	duration := inRange(stated*m.unit/1e9, 0, maxSeconds)
	// For a film that begins late, some programs state the time of its end, and others its length. A subtitle
	// without an end makes a film seem to last for weeks.
	doubtful := duration == 0 || duration > 24*60*60 || m.start > 0
	if n := len(keyframes); n > 0 {
		rest := duration - keyframes[n-1].Time
		doubtful = doubtful || rest <= 0 || rest > maxKeyframeGap
	}
	if doubtful {
		duration = cmp.Or(m.measureDuration(), duration)
	}
	return duration
}

// measureDuration returns the film time at which the last picture or sound ends, or 0. Subtitles do not count,
// because those that were made for another cut of the film may come long after that.
func (m *matroska) measureDuration() float64 {
	lengths := map[uint64]float64{} // how long the last block of each track lasts
	for _, e := range m.audio {
		lengths[m.number(e)] = 0
	}
	for _, e := range m.video {
		lengths[m.number(e)] = cmp.Or(float64(m.s.Uint(m.s.Child(e, idFrameDuration)))/1e9, 0.04)
	}
	end, next := 0.0, m.s.Size // next is where the Cluster after this one begins
	findLast(m.s, container.ClusterID, m.s.Size, func(at int64) bool {
		if _, ok := m.s.ClusterTime(at); !ok {
			return false
		}
		b := m.s.Bytes(at, next) // the blocks of a large Cluster would need more reads than the scanner has
		for block := range container.NewScanner(bytes.NewReader(b), int64(len(b)), len(b)).Blocks(0) {
			if length, counts := lengths[block.Track]; counts {
				end = max(end, m.seconds(block.Time)+length)
			}
		}
		next = at
		return end > 0
	})
	return inRange(end-m.start, 0, maxSeconds)
}

// findLast calls found with each offset near and before from at which a file has these bytes, the last one first,
// until found returns true.
func findLast(s *container.Scanner, pattern string, from int64, found func(at int64) bool) {
	const step = 256 << 10
	for end := from; end > max(0, from-maxTail); end -= step {
		at := max(0, end-step)
		b := s.Bytes(at, min(s.Size, end+int64(len(pattern))-1))
		for i := len(b); i > 0; {
			if i = bytes.LastIndex(b[:i], []byte(pattern)); i >= 0 && found(at+int64(i)) {
				return
			}
		}
	}
}
