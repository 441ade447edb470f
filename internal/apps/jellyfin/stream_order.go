package jellyfin

import (
	"cmp"
	"slices"

	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/media/playback"
)

type streamKind int

const (
	dataKind streamKind = iota // a track that the facts do not list, such as a time code
	videoKind
	audioKind
	subtitleKind
	subtitleFileKind
)

// streamPlace says where a source has a stream.
type streamPlace struct {
	kind     streamKind
	number   int // in the list of its kind
	position int // in the film
}

// maxPosition limits the data streams of a damaged film.
const maxPosition = 256

// streams returns the streams by their index. Apps subtract the number of subtitle files from an index to get the
// track's position in the film, and also use it as the position in their list. So the subtitle files come first, and the
// film's tracks follow without gaps. Tracks that a node adds from other files come last, because only a plan has them.
//
// Outdated facts have no positions. Their tracks have the order of nearly all films: pictures, sounds, subtitles.
func (s source) streams() []streamPlace {
	var all, inside, added []streamPlace
	for n := range s.beside {
		all = append(all, streamPlace{kind: subtitleFileKind, number: n})
	}
	for kind, tracks := range [][]facts.Track{videoKind: s.facts.Video, audioKind: s.facts.Audio, subtitleKind: s.facts.Subtitles} {
		for n, t := range tracks {
			at := streamPlace{streamKind(kind), n, min(t.Position, s.facts.Streams)}
			if t.File == 0 {
				inside = append(inside, at)
			} else {
				added = append(added, at)
			}
		}
	}
	slices.SortStableFunc(inside, func(a, b streamPlace) int { return cmp.Compare(a.position, b.position) })
	for _, at := range inside {
		for len(all) < len(s.beside)+min(at.position, maxPosition) {
			all = append(all, streamPlace{kind: dataKind})
		}
		all = append(all, at)
	}
	return append(all, added...)
}

// indexes returns the index of the stream of each audio and subtitle track.
func (s source) indexes() (audio, subtitles []int) {
	audio, subtitles = make([]int, len(s.facts.Audio)), make([]int, len(s.facts.Subtitles))
	for index, at := range s.streams() {
		switch at.kind {
		case audioKind:
			audio[at.number] = index
		case subtitleKind:
			subtitles[at.number] = index
		}
	}
	return audio, subtitles
}

// find returns the number of the track that an app means by an index, or playback.None. The app may have the index from
// outdated facts: surely if they were outdated until this request, and probably if the stream now is of another kind.
func (s source) find(kind streamKind, index int64, outdated bool) int {
	old := s
	old.facts.Streams = 0
	orders := [][]streamPlace{s.streams(), old.streams()}
	if outdated {
		slices.Reverse(orders)
	}
	for _, streams := range orders {
		if index >= 0 && index < int64(len(streams)) && streams[index].kind == kind {
			return streams[index].number
		}
	}
	return playback.None
}

// adaptToSwiftfin leaves only the subtitle files marked as external. Swiftfin subtracts all external streams from an index,
// also later ones. It can change to a sound from another file only while it plays a version.
func (s source) adaptToSwiftfin(streams []mediaStream, direct bool) {
	for i := len(s.beside); i < len(streams); i++ {
		if direct && streams[i].IsExternal && streams[i].Type == "Audio" {
			streams[i] = dataStream()
		}
		streams[i].Index, streams[i].IsExternal = i, false
	}
}
