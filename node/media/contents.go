package media

import (
	"cmp"
	"io"
	"slices"
	"strings"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/container"
)

const (
	// maxContentsReads is how many reads ReadContents makes. Each track of an MP4 film needs one or two.
	maxContentsReads       = 96
	maxTracks, maxChapters = 64, 500
	maxText                = 200 // in bytes, for names of tracks and chapters
)

// Contents has the tracks and the chapters of a film.
type Contents struct {
	Tracks   []Track
	Chapters []Chapter // sorted by their start

	matroska bool
}

// Track is the picture or one sound of a film.
type Track struct {
	Kind     teleplay.FileKind // Video or Audio
	Codec    string            // a name such as "h264" or "ac3", or else the film's own name for it
	Language string            // as the film has it, such as "ger"; "" = unknown
	Title    string

	at, end int64 // position of the track's description in the file
	flags   int64 // position of the byte that says whether an MP4 track is enabled; 0 = none
}

// Chapter is a named part of a film.
type Chapter struct {
	Start float64 // in seconds
	Title string
}

// codecs has the usual name of each codec, by the beginning of its name in Matroska or MP4.
var codecs = [][2]string{
	{"V_MPEG4/ISO/AVC", "h264"}, {"avc", "h264"}, {"V_MPEGH/ISO/HEVC", "hevc"}, {"hvc1", "hevc"}, {"hev1", "hevc"}, {"V_AV1", "av1"}, {"av01", "av1"},
	{"V_VP9", "vp9"}, {"vp09", "vp9"}, {"V_VP8", "vp8"}, {"A_AAC", "aac"}, {"mp4a", "aac"}, {"A_AC3", "ac3"}, {"ac-3", "ac3"}, {"A_EAC3", "eac3"}, {"ec-3", "eac3"},
	{"A_DTS", "dts"}, {"dts", "dts"}, {"A_TRUEHD", "truehd"}, {"mlpa", "truehd"}, {"A_OPUS", "opus"}, {"Opus", "opus"}, {"A_VORBIS", "vorbis"},
	{"A_FLAC", "flac"}, {"fLaC", "flac"}, {"A_MPEG/L3", "mp3"},
}

// ReadContents returns the tracks and chapters of an MP4, Matroska or WebM file. It returns none for other
// files, and an error only if a read fails.
func ReadContents(r io.ReaderAt, size int64) (c Contents, err error) {
	s := newScanner(r, size, maxContentsReads)
	var head [8]byte
	s.ReadFull(head[:], 0)
	if container.IsMP4(string(head[4:])) {
		c = s.mp4Contents()
	} else if string(head[:4]) == container.EBMLHeader {
		c = s.matroskaContents()
	}
	for i, t := range c.Tracks {
		if known := slices.IndexFunc(codecs, func(names [2]string) bool { return strings.HasPrefix(t.Codec, names[0]) }); known >= 0 {
			c.Tracks[i].Codec = codecs[known][1]
		}
	}
	slices.SortStableFunc(c.Chapters, func(a, b Chapter) int { return cmp.Compare(a.Start, b.Start) })
	return c, s.Err
}
