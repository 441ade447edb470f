package facts

import (
	"io"
	"iter"
	"slices"

	"github.com/teleplay/teleplay/internal/media/container"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// Skippable returns the bytes after the header of a Fragmented film that a decoder does not need from a film time on.
// They end at a moof, or are empty. found is false if a few reads do not tell them. It fails only if a read fails.
func Skippable(r io.ReaderAt, size int64, seconds float64) (_ teleplay.Range, found bool, _ error) {
	s := container.NewScanner(r, size, maxTail/teleplay.PartSize) // some films have a moof for each frame
	m := openMP4(s)
	if seconds <= 0 || len(m.video) == 0 {
		return teleplay.Range{}, true, s.Err
	}
	isReached := func(moof container.Span, t *mp4Track) bool {
		f, _ := m.trackIn(moof, t)
		return slices.ContainsFunc(f.samples, func(s container.Sample) bool { return s.Keyframe && t.clock(s.Time)-m.start <= seconds })
	}
	hasPicture := false
	for at := range m.moofsUpTo(m.video[0], m.start+seconds) {
		if at <= m.firstMoof.At {
			return teleplay.Range{}, true, s.Err
		}
		if moof := m.moofAt(at); isReached(moof, m.video[0]) {
			// Sound that this moof lacks is in the one before it, or in a moof of its own between the two.
			if hasPicture || !slices.ContainsFunc(m.audio, func(t *mp4Track) bool { return !isReached(moof, t) }) {
				return teleplay.Range{Start: m.moov.End, Length: at - m.moov.End}, true, s.Err
			}
			hasPicture = true
		}
	}
	return teleplay.Range{}, false, s.Err
}

// moofsUpTo yields the offsets of moofs, from about the one that has a time of the file's own clock back to the first one.
func (m *mp4) moofsUpTo(t *mp4Track, time float64) iter.Seq[int64] {
	entries := m.mfraEntries(t)
	if len(entries) == 0 {
		return m.moofsBefore(m.search(t, time))
	}
	return func(yield func(int64) bool) {
		for _, entry := range slices.Backward(entries) {
			if t.clock(entry.time) <= time && !yield(entry.at) {
				return
			}
		}
		yield(m.firstMoof.At)
	}
}

// search returns an offset shortly after the moof that has a time of the file's own clock. It needs no index.
func (m *mp4) search(t *mp4Track, time float64) int64 {
	const near, maxRounds = 2.0, 24 // seconds of the film that are cheaper to read than a further round
	low, high := Keyframe{m.start, m.firstMoof.At}, Keyframe{m.start + m.fragmentedDuration(), m.s.Size}
	for round := 0; round < maxRounds && high.Time > time+2*near && high.Offset-low.Offset > teleplay.ChunkSize; round++ {
		part := (time + near - low.Time) / (high.Time - low.Time)
		if round > 1 && round%2 == 0 { // the bit rate is very uneven
			part = 0.5
		}
		guess := low.Offset + int64(part*float64(high.Offset-low.Offset))
		f, found := m.lastMoof(t, guess)
		if !found {
			low.Offset = guess
		} else if end := t.clock(f.end); end <= time {
			low = Keyframe{end, max(guess, f.samples[len(f.samples)-1].At)}
		} else {
			high = Keyframe{t.clock(f.time), guess}
		}
	}
	return high.Offset
}
