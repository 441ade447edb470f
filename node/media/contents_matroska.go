package media

import (
	"cmp"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/container"
)

const (
	idTracks, idTrackEntry, idTrackType, idCodec, idName = 0x1654AE6B, 0xAE, 0x83, 0x86, 0x536E
	idLanguage, idLanguageBCP47                          = 0x22B59C, 0x22B59D
	idChapters, idEdition, idChapter, idChapterStart     = 0x1043A770, 0x45B9, 0xB6, 0x91
	idChapterHidden, idChapterDisplay, idChapterTitle    = 0x98, 0x80, 0x85
)

// matroskaContents reads the elements Tracks and Chapters. They come before the first Cluster, or the
// SeekHead has their positions.
func (s *scanner) matroskaContents() Contents {
	segment := s.Element(s.Element(0).End)
	segment.End = s.Size // the length of a live recording is unknown
	positions := map[uint64]int64{}
	for e := range s.Children(segment) {
		if e.ID == idCluster {
			break
		}
		if e.ID == idTracks || e.ID == idChapters {
			positions[e.ID] = e.At
		}
		if e.ID == idSeekHead {
			e.End = min(e.End, e.Data+teleplay.PartSize)
			for seek := range s.Children(e) {
				id := s.Uint(s.Child(seek, idSeekID))
				positions[id] = cmp.Or(positions[id], segment.Data+int64(s.Uint(s.Child(seek, idSeekPosition))))
			}
		}
	}
	c := Contents{matroska: true}
	for e := range s.Children(s.Element(positions[idTracks])) {
		if t := s.matroskaTrack(e); e.ID == idTrackEntry && t.Kind != "" && len(c.Tracks) < maxTracks {
			c.Tracks = append(c.Tracks, t)
		}
	}
	for e := range s.Children(s.Child(s.Element(positions[idChapters]), idEdition)) {
		if e.ID == idChapter && s.Uint(s.Child(e, idChapterHidden)) == 0 && len(c.Chapters) < maxChapters {
			title := s.Child(s.Child(e, idChapterDisplay), idChapterTitle)
			c.Chapters = append(c.Chapters, Chapter{float64(s.Uint(s.Child(e, idChapterStart))) / 1e9, s.Text(title.Data, title.End)})
		}
	}
	return c
}

func (s *scanner) matroskaTrack(entry container.Element) Track {
	t, exact := Track{Language: "eng", at: entry.At, end: entry.End}, "" // the format says that a track without a language is English
	for e := range s.Children(entry) {
		switch e.ID {
		case idTrackType:
			t.Kind = map[uint64]teleplay.FileKind{1: teleplay.Video, 2: teleplay.Audio}[s.Uint(e)]
		case idCodec:
			t.Codec = s.Text(e.Data, e.End)
		case idName:
			t.Title = s.Text(e.Data, e.End)
		case idLanguage:
			t.Language = s.Text(e.Data, e.End)
		case idLanguageBCP47:
			exact = s.Text(e.Data, e.End)
		}
	}
	t.Language = cmp.Or(exact, t.Language)
	return t
}
