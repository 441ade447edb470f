package facts

import (
	"math"
	"slices"

	"github.com/teleplay/teleplay/internal/media/container"
)

// mp4 is an MP4, QuickTime or 3GP file.
type mp4 struct {
	s          *container.Scanner
	moov       container.Span
	firstMoof  container.Span   // the first box moof; zero = none
	indexBoxes []container.Span // the boxes sidx before it
	isImage    bool             // whether it has a box meta, like a HEIC photo
	rate       float64          // of the times in mvhd and in edit lists, in units a second

	video, audio, subtitles []*mp4Track
	chapterTrack            *mp4Track // or nil
	streams                 int       // how many tracks and covers it has
	start                   float64
	end                     float64 // of the last moof, in the clock of the file; 0 = not yet searched
}

// mp4Track is a box trak.
type mp4Track struct {
	trak, mdia, stbl container.Span
	description      container.Span // the first entry of stsd
	id               int64
	position         int
	codec            string  // the type of the description
	rate             float64 // of its times, in units a second
	edit             edit
}

// edit has the values from the edit list of a track.
type edit struct {
	delay    float64 // in seconds, until the track begins
	from     int64   // the first time of the track that is shown
	duration float64 // in seconds; 0 = to the end
	pieces   int     // how many pieces of the track are shown; 0 = it has no edit list
}

func openMP4(s *container.Scanner) *mp4 {
	m := &mp4{s: s}
	for kind, box := range s.Boxes(container.Span{End: s.Size}) {
		switch kind {
		case "moov":
			m.moov = box
		case "meta":
			m.isImage = true
		case "sidx":
			m.indexBoxes = append(m.indexBoxes, box)
		case "moof":
			m.firstMoof = box
		}
		if kind == "moof" || (kind == "moov" && s.Find(box, "mvex").End == 0) {
			break
		}
	}
	m.rate = container.ClockRate(s.Content(s.Find(m.moov, "mvhd"), 24))
	m.findTracks()
	m.start = math.Inf(1)
	for _, t := range slices.Concat(m.video, m.audio) {
		m.start = min(m.start, m.trackStart(t))
	}
	m.start = inRange(m.start, lateStart, 1e10)
	return m
}

// findTracks sorts the tracks by their kinds, as ffmpeg does.
func (m *mp4) findTracks() {
	s := m.s
	var tracks []*mp4Track
	chapters := map[int64]bool{} // the ids of tracks with the titles or the pictures of chapters
	for kind, trak := range s.Boxes(m.moov) {
		m.streams += m.covers(kind, trak)
		if kind != "trak" || len(tracks) == 3*maxTracks {
			continue
		}
		t := &mp4Track{trak: trak, mdia: s.Find(trak, "mdia"), edit: m.editOf(trak), position: m.streams}
		m.streams++
		t.stbl, t.id = s.Find(t.mdia, "minf", "stbl"), container.Field(s.Content(s.Find(trak, "tkhd"), 24), 12, 20, 4)
		t.rate = container.ClockRate(s.Content(s.Find(t.mdia, "mdhd"), 24))
		if stsd := s.Find(t.stbl, "stsd"); stsd.End != 0 {
			t.codec, t.description = s.Box(stsd.Data + 8)
		}
		for ids := s.Content(s.Find(trak, "tref", "chap"), 16); len(ids) > 0; ids = ids[4:] {
			chapters[bigEndian(ids, 0, 4)] = true
		}
		tracks = append(tracks, t)
	}
	delete(chapters, 0)
	for _, t := range tracks {
		isText := slices.Contains([]string{"tx3g", "text", "c608"}, t.codec)
		switch handler := string(s.Content(s.Find(t.mdia, "hdlr"), 12)[8:]); {
		case handler == "soun":
			m.audio = append(m.audio, t)
		case chapters[t.id]:
			if isText && m.chapterTrack == nil {
				m.chapterTrack = t
			}
		case handler == "vide":
			m.video = append(m.video, t)
		case isText || handler == "subp" || handler == "clcp":
			m.subtitles = append(m.subtitles, t)
		}
	}
}

// covers returns the number of pictures in a box of moov. ffmpeg counts each as a track.
func (m *mp4) covers(kind string, box container.Span) (n int) {
	if kind == "udta" {
		box = m.s.Find(box, "meta")
	} else if kind != "meta" {
		return 0
	}
	if bigEndian(m.s.Content(box, 4), 0, 4) == 0 { // the version, which QuickTime lacks
		box.Data += 4
	}
	for kind, tag := range m.s.Boxes(m.s.Find(box, "ilst")) {
		if kind != "covr" {
			continue
		}
		for kind := range m.s.Boxes(tag) {
			if kind == "data" {
				n++
			}
		}
	}
	return n
}

func (m *mp4) editOf(trak container.Span) (e edit) {
	list := m.s.Find(trak, "edts", "elst")
	b := m.s.Head(list.Data, list.End, maxHeader)
	size := 4 << (bigEndian(b, 0, 1) & 1)
	for b = after(b, 8); len(b) >= 2*size+4 && m.rate > 0; b = b[2*size+4:] {
		duration, from := float64(bigEndian(b, 0, size))/m.rate, bigEndian(b, size, size)
		if isEmpty := b[size] >= 0x80; isEmpty && e.pieces == 0 {
			e.delay += duration
		} else if !isEmpty {
			if e.pieces++; e.pieces == 1 {
				e.from, e.duration = from, duration
			}
		}
	}
	return e
}

// trackStart returns when a track begins, in the file's own clock.
func (m *mp4) trackStart(t *mp4Track) float64 {
	if first, found := m.trackIn(m.firstMoof, t); found && m.sampleCount(t) == 0 {
		return t.clock(first.time)
	}
	if t.edit.pieces == 0 { // the first sample is decoded at 0, and may be shown later
		return t.clock(int64(int32(bigEndian(m.s.Content(m.s.Find(t.stbl, "ctts"), 16), 12, 4))))
	}
	return t.edit.delay
}

// clock converts a time of the track to the file's own clock.
func (t *mp4Track) clock(time int64) float64 { return float64(time-t.edit.from)/t.rate + t.edit.delay }

// sampleCount returns the number of samples outside of moofs.
func (m *mp4) sampleCount(t *mp4Track) int64 {
	return bigEndian(m.s.Content(m.s.Find(t.stbl, "stsz"), 12), 8, 4)
}

func (m *mp4) facts() (Facts, bool) {
	if m.moov.End == 0 || m.s.Find(m.moov, "cmov").End != 0 { // ffprobe reads the compressed moov of old QuickTime films
		return Facts{}, m.moov.End != 0 || m.isImage
	}
	f := Facts{Container: "mp4", Start: m.start, Streams: m.streams, Chapters: m.chapters()}
	f.Duration = m.statedDuration()
	for _, t := range m.video {
		f.Video = append(f.Video, m.picture(t))
	}
	for _, t := range m.audio {
		f.Audio = append(f.Audio, m.sound(t))
	}
	for _, t := range m.subtitles {
		f.Subtitles = append(f.Subtitles, m.subtitle(t))
	}
	if m.firstMoof.End != 0 {
		f.Duration = m.fragmentedDuration()
		f.Indexed, f.Fragmented = len(m.keyframes()) > 0, len(m.video) > 0 && len(m.sidxEntries(m.video[0])) <= 1
		for _, tracks := range [][]Track{f.Video, f.Audio} {
			for i := range tracks {
				tracks[i].Bitrate = 0 // the header was written before the film
			}
		}
	} else if len(m.video) > 0 { // its tables are large, and it is certain that they list all keyframes
		t := m.video[0]
		f.Indexed = t.edit.pieces <= 1 && t.rate > 0 && m.sampleCount(t) > 0 && t.stbl.End-t.stbl.At <= container.MaxTables
	}
	return f, true
}

func (m *mp4) keyframes() []Keyframe {
	if len(m.video) == 0 || m.video[0].edit.pieces > 1 { // ffmpeg repeats the pictures around each cut of such a film
		return nil
	}
	t := m.video[0]
	var keyframes []Keyframe
	firstShown := int64(math.MaxInt64)
	for sample := range m.s.Samples(t.stbl) {
		if sample.Time >= t.edit.from {
			firstShown = min(firstShown, sample.Time)
		}
		if time := t.clock(sample.Time); sample.Keyframe && (t.edit.duration == 0 || time < t.edit.delay+t.edit.duration || m.firstMoof.End != 0) {
			keyframes = append(keyframes, Keyframe{time - m.start, sample.At})
		}
	}
	if m.firstMoof.End != 0 {
		if keyframes = sorted(append(keyframes, m.moofKeyframes(t)...), m.s.Size); !covers(keyframes, m.fragmentedDuration()) {
			return nil
		}
	} else if t.edit.pieces == 1 { // if an edit begins between two pictures, ffmpeg moves the next one there
		for i := range keyframes {
			keyframes[i].Time -= float64(firstShown-t.edit.from) / t.rate
		}
	}
	return keyframes
}
