package facts

import (
	"iter"

	"github.com/teleplay/teleplay/internal/media/container"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// moofTrack describes one track in a box moof. Its times are in the units of the track.
type moofTrack struct {
	time     int64 // when its first sample is shown
	isEarly  bool  // whether a sample is shown before it is decoded, which versions of ffmpeg treat differently
	duration int64
	samples  []container.Sample
	end      int64 // until when its last sample is shown
}

// trackIn describes a track in a moof. It reports false if the box has no samples of the track, or does not state their time.
func (m *mp4) trackIn(moof container.Span, t *mp4Track) (f moofTrack, found bool) {
	s := m.s
	for kind, traf := range s.Boxes(moof) {
		header, time := s.Content(s.Find(traf, "tfhd"), 32), s.Find(traf, "tfdt")
		if kind != "traf" || bigEndian(header, 4, 4) != t.id || time.End == 0 {
			continue
		}
		var defaults []byte
		for kind, box := range s.Boxes(s.Find(m.moov, "mvex")) {
			if b := s.Content(box, 24); kind == "trex" && bigEndian(b, 4, 4) == t.id {
				defaults = b
			}
		}
		track := container.TrackHeader{
			Base:     moof.At,
			Duration: uint32(bigEndian(defaults, 12, 4)),
			Size:     uint32(bigEndian(defaults, 16, 4)),
			Flags:    uint32(bigEndian(defaults, 20, 4)),
		}
		track.Read(header)
		decoded := container.Field(s.Content(time, 12), 4, 4, 8)
		for kind, box := range s.Boxes(traf) {
			if kind != "trun" {
				continue
			}
			list := track.Samples(s.Head(box.Data, box.End, 16*teleplay.PartSize), 0)
			at := track.Base + int64(int32(list.Offset))
			for range min(int64(list.Count), maxMoofSamples-int64(len(f.samples))) {
				next, _ := list.Next()
				shown := decoded + f.duration + next.Delay
				if len(f.samples) == 0 {
					f.time = shown
				}
				f.end = max(f.end, shown+next.Duration)
				isKeyframe := next.Flags&0x1010000 == 0
				f.samples = append(f.samples, container.Sample{Time: shown, Duration: next.Duration, At: at, Size: next.Size, Keyframe: isKeyframe})
				f.isEarly = f.isEarly || next.Delay < 0
				at, f.duration = at+next.Size, f.duration+next.Duration
			}
		}
		return f, len(f.samples) > 0
	}
	return f, false
}

// maxMoofSamples is more than the samples in a moof of ten minutes.
const maxMoofSamples = 1 << 16

// moofAt returns the first box moof at or shortly after an offset, or the zero span.
func (m *mp4) moofAt(at int64) container.Span {
	for kind, box := range m.s.Boxes(container.Span{Data: at, End: m.s.Size}) {
		if kind == "moof" {
			return box
		} else if kind == "mdat" {
			break
		}
	}
	return container.Span{}
}

// moofsBefore yields the offsets of the moofs that begin near and before an offset, the last one first.
func (m *mp4) moofsBefore(end int64) iter.Seq[int64] {
	return func(yield func(int64) bool) {
		findLast(m.s, "moof\x00\x00\x00\x10mfhd", end, func(at int64) bool { return !yield(at - 4) })
	}
}

// lastMoof returns the last moof of a track near and before an offset.
func (m *mp4) lastMoof(t *mp4Track, end int64) (_ moofTrack, found bool) {
	for at := range m.moofsBefore(end) {
		if f, found := m.trackIn(m.moofAt(at), t); found {
			return f, true
		}
	}
	return moofTrack{}, false
}

// indexEntry is a moof in an index. Its time is in the units of its track.
type indexEntry struct{ time, at int64 }

// checkedMoofs is how many entries of an index are compared with their moofs.
const checkedMoofs = 5

// moofKeyframes returns the keyframes with which the moofs in the film's index begin. Programs
// write different times into an index, and some list moofs that begin with other pictures. Reading
// all moofs would download the whole film, so only a few of them are checked.
func (m *mp4) moofKeyframes(t *mp4Track) (keyframes []Keyframe) {
	entries := m.indexEntries(t)
	var shift int64
	for i := range min(len(entries), checkedMoofs) {
		entry := entries[max(i, i*(len(entries)-1)/(checkedMoofs-1))]
		f, found := m.trackIn(m.moofAt(entry.at), t)
		if i == 1 { // ffmpeg writes 0 for the first moof
			shift = f.time - entry.time
		}
		if !found || !f.samples[0].Keyframe || f.isEarly || (i > 0 && f.time-entry.time != shift) {
			return nil
		}
		if i == 0 {
			keyframes = append(keyframes, Keyframe{t.clock(f.time) - m.start, entry.at})
		}
	}
	for _, entry := range entries[min(1, len(entries)):] {
		keyframes = append(keyframes, Keyframe{t.clock(entry.time+shift) - m.start, entry.at})
	}
	return keyframes
}

func (m *mp4) indexEntries(t *mp4Track) []indexEntry {
	if entries := m.sidxEntries(t); len(entries) > 1 { // a film with an index before each moof has one entry here
		return entries
	}
	return m.mfraEntries(t)
}

// sidxEntries reads the index before the first moof.
func (m *mp4) sidxEntries(t *mp4Track) (entries []indexEntry) {
	for _, box := range m.indexBoxes {
		header := m.s.Content(box, 32)
		if bigEndian(header, 4, 4) != t.id || float64(bigEndian(header, 8, 4)) != t.rate {
			continue
		}
		entry := indexEntry{container.Field(header, 12, 12, 8), box.End + container.Field(header, 16, 20, 8)}
		for b := m.s.Bytes(box.Data+24+8*int64(header[0]&1), box.End); len(b) >= 12; b = b[12:] {
			entries = append(entries, entry)
			entry.at, entry.time = entry.at+bigEndian(b, 0, 4), entry.time+bigEndian(b, 4, 4)
		}
		break
	}
	return entries
}

// mfraEntries reads the index at the end of the file, whose last four bytes have its length.
func (m *mp4) mfraEntries(t *mp4Track) (entries []indexEntry) {
	s := m.s
	kind, mfra := s.Box(s.Size - bigEndian(s.Head(s.Size-4, s.Size, 4), 0, 4))
	if kind != "mfra" {
		return nil
	}
	for kind, box := range s.Boxes(mfra) {
		header := s.Content(box, 16)
		if kind != "tfra" || bigEndian(header, 4, 4) != t.id {
			continue
		}
		size, sizes := 4<<(header[0]&1), int(header[11]) // three further numbers have 1 to 4 bytes each
		length := 2*size + sizes>>4&3 + sizes>>2&3 + sizes&3 + 3
		for b := s.Bytes(box.Data+16, box.End); len(b) >= length; b = b[length:] {
			entries = append(entries, indexEntry{bigEndian(b, 0, size), bigEndian(b, size, size)})
		}
		break
	}
	return entries
}
