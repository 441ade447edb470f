package media

import (
	"cmp"
	"iter"

	"github.com/teleplay/teleplay"
)

const (
	idTracks, idTrackEntry, idTrackType, idCodec, idName = 0x1654AE6B, 0xAE, 0x83, 0x86, 0x536E
	idLanguage, idLanguageBCP47                          = 0x22B59C, 0x22B59D
	idChapters, idEdition, idChapter, idChapterStart     = 0x1043A770, 0x45B9, 0xB6, 0x91
	idChapterHidden, idChapterDisplay, idChapterTitle    = 0x98, 0x80, 0x85
)

// children returns the complete elements inside the element e.
func (s *scanner) children(e element) iter.Seq[element] {
	return func(yield func(element) bool) {
		for at := e.data; at < e.end; {
			child := s.element(at)
			if child.end == 0 || child.end > e.end || !yield(child) {
				return
			}
			at = child.end
		}
	}
}

// child returns the first element with this id inside e, or the zero element.
func (s *scanner) child(e element, id uint64) element {
	for child := range s.children(e) {
		if child.id == id {
			return child
		}
	}
	return element{}
}

// matroskaContents reads the elements Tracks and Chapters. They come before the first Cluster, or the
// SeekHead has their positions.
func (s *scanner) matroskaContents() Contents {
	segment := s.element(s.element(0).end)
	segment.end = s.size // the length of a live recording is unknown
	positions := map[uint64]int64{}
	for e := range s.children(segment) {
		if e.id == idCluster {
			break
		}
		if e.id == idTracks || e.id == idChapters {
			positions[e.id] = e.at
		}
		if e.id == idSeekHead {
			e.end = min(e.end, e.data+teleplay.PartSize)
			for seek := range s.children(e) {
				id := s.uint(s.child(seek, idSeekID))
				positions[id] = cmp.Or(positions[id], segment.data+int64(s.uint(s.child(seek, idSeekPosition))))
			}
		}
	}
	c := Contents{matroska: true}
	for e := range s.children(s.element(positions[idTracks])) {
		if t := s.matroskaTrack(e); e.id == idTrackEntry && t.Kind != "" && len(c.Tracks) < maxTracks {
			c.Tracks = append(c.Tracks, t)
		}
	}
	for e := range s.children(s.child(s.element(positions[idChapters]), idEdition)) {
		if e.id == idChapter && s.uint(s.child(e, idChapterHidden)) == 0 && len(c.Chapters) < maxChapters {
			title := s.child(s.child(e, idChapterDisplay), idChapterTitle)
			c.Chapters = append(c.Chapters, Chapter{float64(s.uint(s.child(e, idChapterStart))) / 1e9, s.text(title.data, title.end)})
		}
	}
	return c
}

func (s *scanner) matroskaTrack(entry element) Track {
	t, exact := Track{Language: "eng", at: entry.at, end: entry.end}, "" // the format says that a track without a language is English
	for e := range s.children(entry) {
		switch e.id {
		case idTrackType:
			t.Kind = map[uint64]teleplay.FileKind{1: teleplay.Video, 2: teleplay.Audio}[s.uint(e)]
		case idCodec:
			t.Codec = s.text(e.data, e.end)
		case idName:
			t.Title = s.text(e.data, e.end)
		case idLanguage:
			t.Language = s.text(e.data, e.end)
		case idLanguageBCP47:
			exact = s.text(e.data, e.end)
		}
	}
	t.Language = cmp.Or(exact, t.Language)
	return t
}
