package facts

import (
	"bytes"
	"cmp"
	"maps"
	"math"
	"slices"
	"strings"

	"github.com/teleplay/teleplay/internal/media/container"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// macLanguages has the first languages of QuickTime by their numbers.
var macLanguages = strings.Fields(`eng fra ger ita dut swe spa dan por nor heb jpn ara fin gre ice mlt
	tur hrv chi urd hin tha kor lit pol hun est lav und fao per rus chi`)

// track returns what all kinds of tracks have.
func (m *mp4) track(t *mp4Track) Track {
	s := m.s
	name := s.Find(t.trak, "udta", "name")
	track := Track{Codec: codecName(t.codec), Title: s.Text(name.Data, name.End), Default: s.Content(s.Find(t.trak, "tkhd"), 4)[3]&1 == 1}
	track.Position = t.position
	if header := s.Find(t.mdia, "mdhd"); header.End != 0 {
		if n := container.Field(s.Content(header, 36), 20, 32, 4) >> 16 & 0x7fff; n < int64(len(macLanguages)) {
			track.Language = macLanguages[n]
		} else if n >= 1<<10 && n != 0x7fff { // three letters of five bits each
			track.Language = string([]byte{'`' + byte(n>>10), '`' + byte(n>>5&31), '`' + byte(n&31)})
		}
	}
	exact := s.Find(t.mdia, "elng")
	track.Language = cmp.Or(s.Text(exact.Data+4, exact.End), track.Language)
	for kind, box := range s.Boxes(s.Find(t.trak, "udta")) {
		if kind == "kind" || kind == "tagc" { // the roles of DASH, and Apple's
			has := func(role string) bool { return bytes.Contains(s.Content(box, 64), []byte(role)) }
			purpose := flaggedAs(has("description") || has("describes-video"), has("commentary"), has("caption") || has("describes-music"))
			track.Purpose, track.Forced = cmp.Or(track.Purpose, purpose), track.Forced || has("forced-subtitle")
		}
	}
	return track
}

// details returns the types and the contents of the boxes that follow the fixed fields of a track's
// description. QuickTime has some of them inside a box wave.
func (m *mp4) details(t *mp4Track, fixed int64) map[string][]byte {
	found := map[string][]byte{}
	in := container.Span{Data: t.description.Data + fixed, End: t.description.End}
	for _, parent := range []container.Span{in, m.s.Find(in, "wave")} {
		for kind, box := range m.s.Boxes(parent) {
			if found[kind] == nil && len(found) < 32 {
				found[kind] = m.s.Head(box.Data, box.End, maxHeader)
			}
		}
	}
	return found
}

// firstFrame returns a function that reads the beginning of the first sample of a track.
func (m *mp4) firstFrame(t *mp4Track) func() []byte {
	return func() []byte {
		s := m.s
		at := cmp.Or(bigEndian(s.Content(s.Find(t.stbl, "stco"), 12), 8, 4), bigEndian(s.Content(s.Find(t.stbl, "co64"), 16), 8, 8))
		if first, found := m.trackIn(m.firstMoof, t); found && at == 0 {
			at = first.samples[0].At
		}
		return s.Head(at, s.Size, maxHeader)
	}
}

func (m *mp4) picture(t *mp4Track) Track {
	s, track := m.s, m.track(t)
	fixed, boxes := s.Content(t.description, 78), m.details(t, 78)
	track.Width, track.Height = int(bigEndian(fixed, 24, 2)), int(bigEndian(fixed, 26, 2))
	track.Start = m.trackStart(t) - m.start
	codec, config, bitrate := decoderConfig(boxes["esds"])
	track.Codec, track.Tag, track.Bitrate = cmp.Or(codec, track.Codec), t.codec, cmp.Or(bigEndian(boxes["btrt"], 8, 4), bitrate)
	if colour := boxes["colr"]; bytes.HasPrefix(colour, []byte("ncl")) {
		track.addTransfer(int(bigEndian(colour, 6, 2)))
	}
	track.addTransfer(int(bigEndian(boxes["vpcC"], 8, 1)))
	track.addPictureHeader(slices.Concat(config, boxes["avcC"], boxes["hvcC"], boxes["av1C"]), m.firstFrame(t))
	track.addDolbyVisionRecord(slices.Concat(boxes["dvcC"], boxes["dvvC"], boxes["dvwC"]))
	if fields := bigEndian(boxes["fiel"], 0, 1); fields != 0 {
		track.Interlaced = fields == 2
	}

	// The header ends with a matrix of nine numbers, and the size at which the picture is shown.
	header := s.Content(s.Find(t.trak, "tkhd"), 96)
	matrix := header[40+12*(header[0]&1):]
	number := func(i int) float64 { return float64(int32(bigEndian(matrix, 4*i, 4))) }
	track.Rotation = quarterTurns(math.Atan2(number(1), number(0)) * 180 / math.Pi)
	if shape := boxes["pasp"]; shape != nil {
		track.PixelAspect = float64(bigEndian(shape, 0, 4)) / float64(bigEndian(shape, 4, 4))
	} else if shown := number(9) * float64(track.Height) / (number(10) * float64(track.Width)); math.Abs(shown-1) > 0.001 {
		track.PixelAspect = shown
	}

	samples, duration := m.sampleCount(t), container.Field(s.Content(s.Find(t.mdia, "mdhd"), 32), 16, 24, 8)
	if first, found := m.trackIn(m.firstMoof, t); found {
		samples, duration = int64(len(first.samples)), first.duration
	} else if runs := s.Content(s.Find(t.stbl, "stts"), 16); bigEndian(runs, 4, 4) == 1 { // all pictures are equally long
		samples, duration = 1, bigEndian(runs, 12, 4)
	}
	track.FrameRate = float64(samples) * t.rate / float64(duration)
	return track
}

func (m *mp4) sound(t *mp4Track) Track {
	track, fixed := m.track(t), m.s.Content(t.description, 64)
	track.Channels, track.SampleRate = int(bigEndian(fixed, 16, 2)), int(bigEndian(fixed, 24, 2))
	length := int64(28)
	// QuickTime has two longer kinds of description. MP4 has a version 1 of the usual length, in a box stsd of version 1.
	if version := bigEndian(fixed, 8, 2); version == 1 && m.s.Content(m.s.Find(t.stbl, "stsd"), 1)[0] == 0 {
		length = 44
	} else if version == 2 {
		length = 64
		track.Channels, track.SampleRate = int(bigEndian(fixed, 40, 4)), int(inRange(math.Float64frombits(uint64(bigEndian(fixed, 32, 8))), 1, 1<<23))
	}
	if track.SampleRate == 0 { // it is too large for its field
		track.SampleRate = int(t.rate)
	}
	boxes := m.details(t, length)
	for _, kind := range slices.Sorted(maps.Keys(boxes)) {
		track.addSoundBox(kind, boxes[kind], m.firstFrame(t))
	}
	if track.Codec == "pcm" {
		track.addMP4PCM(t.codec, fixed, boxes)
	}
	if track.Codec == "amr_nb" || track.Codec == "amr_wb" {
		track.Channels = 1
	}
	return track
}

func (m *mp4) subtitle(t *mp4Track) Track {
	track := m.track(t)
	track.Forced = track.Forced || (t.codec == "tx3g" && m.s.Content(t.description, 12)[8]&0x80 != 0) // Apple's flag
	return track
}

// maxTitlesDistance is how far the titles in a track of chapters may be from the first one. If they are
// spread over the film, each would cost a download, so the chapters stay without titles.
const maxTitlesDistance = 64 << 10

// chapters returns those in the box chpl, or else those in QuickTime's track of chapters.
func (m *mp4) chapters() (chapters []Chapter) {
	box := m.s.Find(m.moov, "udta", "chpl")
	b := m.s.Head(box.Data, box.End, 4*teleplay.PartSize)
	for b = after(b, 5+4*int(min(1, bigEndian(b, 0, 1)))); len(b) >= 9; { // version 1 has four more bytes
		start := float64(bigEndian(b, 0, 8)) / 1e7
		var title []byte
		title, b = cutSized(b[8:], 1)
		chapters = append(chapters, Chapter{start - m.start, string(title)})
	}
	t := m.chapterTrack
	const mostInBox = 255 // a long book has more, and only the track has them all
	if (len(chapters) > 0 && len(chapters) != mostInBox) || t == nil {
		return chapters
	}
	chapters = nil
	var first int64
	for sample := range m.s.Samples(t.stbl) {
		var title []byte
		if first = cmp.Or(first, sample.At); sample.At >= first && sample.At-first < maxTitlesDistance {
			title = container.SampleText(m.s.Head(sample.At, sample.At+sample.Size, 2+container.MaxText))
		}
		if chapters = append(chapters, Chapter{t.clock(sample.Time) - m.start, string(title)}); len(chapters) == MaxChapters {
			break
		}
	}
	return chapters
}
