package facts

import (
	"cmp"
	"iter"
	"strings"

	"github.com/teleplay/teleplay/internal/media/container"
)

const (
	idDocType = 0x4282

	idEdition, idEditionDefault, idChapter, idChapterStart = 0x45B9, 0x45DB, 0xB6, 0x91
	idChapterHidden, idChapterDisplay, idChapterTitle      = 0x98, 0x80, 0x85

	idTags, idTargets, idTargetTrack, idTrackUID = 0x1254C367, 0x63C0, 0x63C5, 0x73C5
	idSimpleTag, idTagName, idTagText            = 0x67C8, 0x45A3, 0x4487
)

// matroska is a Matroska or WebM file.
type matroska struct {
	s    *container.Scanner
	body *container.Body
	unit float64 // of its times, in nanoseconds

	video, audio, subtitles []container.Element // the descriptions of its tracks
	streams                 []container.Element // these and the tracks of data, in the order of the file
	start                   float64
}

func openMatroska(s *container.Scanner) *matroska {
	m := &matroska{s: s, body: s.Body()}
	m.unit = float64(cmp.Or(s.Uint(s.Child(m.body.Find(container.IDInfo), container.IDTimestampScale)), 1e6))
	for e := range s.Children(m.body.Find(container.IDTracks)) {
		// Like ffmpeg, this skips a track whose codec is of another kind than the track.
		codec := m.text(e, idCodec)
		switch kind := s.Uint(s.Child(e, idTrackType)); {
		case e.ID != idTrackEntry:
			continue
		case kind == 1 && strings.HasPrefix(codec, "V"):
			m.video = append(m.video, e)
		case kind == 2 && strings.HasPrefix(codec, "A"):
			m.audio = append(m.audio, e)
		case kind == 17 && strings.IndexAny(codec, "SD") == 0:
			m.subtitles = append(m.subtitles, e)
		case kind == 33 && strings.IndexAny(codec, "SD") == 0: // data
		default:
			continue
		}
		m.streams = append(m.streams, e)
	}
	for block := range m.firstBlocks() {
		m.start = inRange(m.seconds(block.Time), lateStart, 1e10)
		break
	}
	return m
}

func (m *matroska) seconds(time int64) float64 { return float64(time) * m.unit / 1e9 }

// text returns the text in a child of e.
func (m *matroska) text(e container.Element, id uint64) string {
	e = m.s.Child(e, id)
	return m.s.Text(e.Data, e.End)
}

// number returns the number by which blocks and Cues name a track.
func (m *matroska) number(entry container.Element) uint64 {
	return m.s.Uint(m.s.Child(entry, idTrackNumber))
}

func (m *matroska) firstBlocks() iter.Seq[container.Block] {
	if first := m.body.Find(container.IDCluster); first.ID != 0 {
		return m.s.Blocks(first.At)
	}
	return func(func(container.Block) bool) {}
}

func (m *matroska) facts() (Facts, bool) {
	f := Facts{Container: "mkv", Start: m.start, Streams: len(m.streams), Chapters: m.chapters()}
	if m.text(m.s.Element(0), idDocType) == "webm" {
		f.Container = "webm"
	}
	for _, e := range m.video[:min(len(m.video), maxTracks)] {
		f.Video = append(f.Video, m.picture(e))
	}
	for _, e := range m.audio[:min(len(m.audio), maxTracks)] {
		f.Audio = append(f.Audio, m.sound(e))
	}
	for _, e := range m.subtitles[:min(len(m.subtitles), maxTracks)] {
		f.Subtitles = append(f.Subtitles, m.track(e))
	}
	keyframes, duration := m.index()
	f.Indexed, f.Duration = len(keyframes) > 0, duration
	intact := m.body.Find(container.IDTracks).End != 0
	bitrates := m.bitrates() // last, because many tags can use up the reads
	for _, tracks := range [][]Track{f.Video, f.Audio} {
		for i, t := range tracks {
			tracks[i].Bitrate = bitrates[m.s.Uint(m.s.Child(m.streams[t.Position], idTrackUID))]
		}
	}
	return f, intact
}

// bitrates returns those that mkvmerge notes in the tags, by the UIDs of the tracks.
func (m *matroska) bitrates() map[uint64]int64 {
	s, found := m.s, map[uint64]int64{}
	for tag := range s.Children(m.body.Find(idTags)) {
		uid := s.Uint(s.Child(s.Child(tag, idTargets), idTargetTrack))
		for e := range s.Children(tag) {
			if name := m.text(e, idTagName); uid != 0 && e.ID == idSimpleTag && (name == "BPS" || name == "BPS-eng") {
				found[uid] = int64(number(m.text(e, idTagText)).value())
			}
		}
	}
	return found
}

func (m *matroska) keyframes() []Keyframe {
	keyframes, _ := m.index()
	return keyframes
}

// index returns the keyframes in the Cues if they are usable, and the duration of the film.
func (m *matroska) index() (keyframes []Keyframe, duration float64) {
	if len(m.video) > 0 {
		for _, cue := range m.body.Cues(m.number(m.video[0])) {
			keyframes = append(keyframes, Keyframe{m.seconds(cue.Time) - m.start, cue.Cluster})
		}
		keyframes = sorted(keyframes, m.s.Size)
	}
	duration = m.duration(keyframes)
	if !covers(keyframes, duration) {
		return nil, duration
	}
	return keyframes, duration
}

// chapters returns those of the default edition, or else of the first one.
func (m *matroska) chapters() (chapters []Chapter) {
	s := m.s
	var edition container.Element
	for e := range s.Children(m.body.Find(container.IDChapters)) {
		if e.ID == idEdition && (edition.ID == 0 || s.Uint(s.Child(e, idEditionDefault)) > s.Uint(s.Child(edition, idEditionDefault))) {
			edition = e
		}
	}
	for e := range s.Children(edition) {
		if e.ID == idChapter && s.Uint(s.Child(e, idChapterHidden)) == 0 && len(chapters) < MaxChapters {
			start := float64(s.Uint(s.Child(e, idChapterStart))) / 1e9
			chapters = append(chapters, Chapter{start - m.start, m.text(s.Child(e, idChapterDisplay), idChapterTitle)})
		}
	}
	return chapters
}
