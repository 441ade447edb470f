package position

import (
	"bytes"
	"encoding/binary"
	"iter"
	"regexp"
	"slices"

	"github.com/teleplay/teleplay/internal/media/container"
)

const (
	sampleHead   = 4 << 10 // bytes of a sample that show what it is
	scannerReads = 1024    // for the headers of the tables of all tracks
)

// readings matches the subtitles in which drones and dashcams note where they are. The time of a chapter is no position.
var readings = regexp.MustCompile(`(?i)\bGPS\s*[(:]|\bHOME\s*\(|G[PN](RMC|GGA)|gsensor|itude\s*[:=]|(^|[^:\d]|[A-Z]:)\d+\.\d{4,}`)

// cleanSamples overwrites the samples of a track that is not picture, sound or subtitles: action cameras, drones and
// dashcams record their way in such tracks.
func (m *movie) cleanSamples(trak box) {
	stbl := m.find(trak.span, "mdia", "minf", "stbl")
	description := m.find(stbl.span, "stsd")
	format := string(m.peek(description.at+12, 4))
	switch string(m.peek(m.find(trak.span, "mdia", "hdlr").at+8, 4)) {
	case "vide":
		if m.picturesHavePositions(stbl) {
			m.fail(ErrDamaged)
		}
		return
	case "soun", "pict", "auxv", "tmcd", "clcp", "subp", "hint", "odsm", "sdsm":
		return
	case "text", "sbtl", "subt":
		if m.areSubtitles(stbl, format) {
			return
		}
	case "meta":
		if format == "mebx" && !placeName.Match(m.load(description.span)) { // Apple names what each track has
			return
		}
	}
	m.dataTracks[uint32(container.Field(m.peek(m.find(trak.span, "tkhd").at, 24), 12, 20, 4))] = true
	for sample := range m.samples(stbl) {
		m.zeroUnread(sample)
	}
}

// samples returns the samples of a track, and fails if it cannot find all.
func (m *movie) samples(stbl box) iter.Seq[span] {
	if m.scanner == nil {
		m.scanner = container.NewScanner(m.r, m.size, scannerReads)
	}
	return func(yield func(span) bool) {
		sizes := m.find(stbl.span, "stsz")
		missing := int64(binary.BigEndian.Uint32(m.peek(sizes.at+8, 4)))
		for sample := range m.scanner.Samples(container.Span{At: stbl.start, Data: stbl.at, End: stbl.end}) {
			missing--
			if m.spend(1) || !yield(m.inside(sample.At, sample.Size)) {
				return
			}
		}
		if m.scanner.Err != nil {
			m.fail(m.scanner.Err)
		} else if missing > 0 || sizes.kind == "" {
			m.fail(ErrDamaged)
		}
	}
}

// areSubtitles reports whether a track of text has words. It looks at the first sample, and at the middle and the last one, because
// a receiver of GPS needs a while. Without samples the track has them in fragments, and may have anything.
func (m *movie) areSubtitles(stbl box, format string) bool {
	var texts []span
	for sample := range m.samples(stbl) {
		if sample.size() > 2 && !m.spend(16) { // a shorter one is a pause
			texts = append(texts, span{sample.at, min(sample.end, sample.at+sampleHead)})
		}
	}
	if len(texts) == 0 {
		return false
	}
	return !slices.ContainsFunc([]span{texts[0], texts[len(texts)/2], texts[len(texts)-1]}, func(s span) bool {
		text := m.load(s)
		isPlain := format == "tx3g" || format == "text"
		return readings.Match(text) || (isPlain && slices.ContainsFunc(container.SampleText(text), func(c byte) bool { return c > 0 && c < '\t' }))
	})
}

// picturesHavePositions reports whether a camcorder has written its position into the first picture, and so into each.
func (m *movie) picturesHavePositions(stbl box) bool {
	const latitude, entry = 0xb2, 5
	offset := int64(binary.BigEndian.Uint32(m.peek(m.find(stbl.span, "stco").at+8, 4)))
	if wide := m.find(stbl.span, "co64"); wide.kind != "" {
		offset = int64(binary.BigEndian.Uint64(m.peek(wide.at+8, 8)))
	}
	_, notes, _ := bytes.Cut(m.load(m.inside(offset, sampleHead)), []byte("\x9a\x66MDPM"))
	fields := container.Fields{Rest: bytes.ReplaceAll(notes, []byte{0, 0, 3}, []byte{0, 0})} // H.264 escapes zeros
	for range fields.Number(1) {
		if note := fields.Bytes(entry); !fields.Short && note[0] == latitude {
			return true
		}
	}
	return false
}

// cleanFragment overwrites the samples that a box moof lists for the tracks of data.
func (m *movie) cleanFragment(moof box) {
	const baseIsMoof = 0x02 // in the first byte of the flags
	next := moof.start - m.whole.at
	for traf := range m.boxes(moof.span) {
		if traf.kind != "traf" || len(m.dataTracks) == 0 {
			continue
		}
		tfhd := m.peek(m.find(traf.span, "tfhd").at, 32)
		header := container.TrackHeader{Base: next, Size: m.sampleSizes[binary.BigEndian.Uint32(tfhd[4:])]}
		if tfhd[1]&baseIsMoof != 0 {
			header.Base = moof.start - m.whole.at
		}
		header.Read(tfhd)
		next = header.Base
		for trun := range m.boxes(traf.span) {
			if trun.kind != "trun" {
				continue
			}
			list := header.Samples(m.load(trun.span), uint32(next-header.Base))
			first := header.Base + int64(int32(list.Offset))
			next = first
			for n := uint32(0); n < list.Count && !m.spend(1); n++ {
				sample, _ := list.Next()
				next += sample.Size
			}
			if m.dataTracks[header.Track] {
				m.zeroUnread(m.inside(first, next-first))
			}
		}
	}
}
