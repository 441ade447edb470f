package clips

import (
	"encoding/binary"
	"fmt"
	"math"
	"math/rand/v2"
	"strings"
)

// TimedStart is the beginning of the first cue in WebVTT that fits TimedFilm.
const TimedStart = "WEBVTT\n\n00:00:10.000 --> "

// timedStarts returns the milliseconds at which people speak in TimedFilm.
func timedStarts() (starts []uint64) {
	random := rand.New(rand.NewPCG(1, 2))
	for ms := uint64(10_000); ms < 590_000; ms += 1000 + 10*random.Uint64N(900) {
		starts = append(starts, ms)
	}
	return starts
}

// TimedSubtitles returns subtitles for TimedFilm that are so many milliseconds late, as SubRip or as ASS.
func TimedSubtitles(late uint64, styled bool) []byte {
	clock := func(ms uint64) string { return fmt.Sprintf("0:%02d:%02d.%02d", ms/60_000, ms/1000%60, ms%1000/10) }
	text, format := "", "%s --> %s\nLine %d\n\n"
	if styled {
		text, format = "Style: Default,Arial,20\n", "Dialogue: 0,%s,%s,Default,,0,0,0,,Line %d\n"
	}
	for i, ms := range timedStarts() {
		text += fmt.Sprintf(format, clock(ms+late), clock(ms+late+900), i)
	}
	return []byte(text)
}

// TimedFilm returns a Matroska film of ten minutes with 25 frames a second, which needs no ffmpeg. Its index lists a
// subtitle track, but it has only so many zeros between its head and that index.
func TimedFilm(zeros int, forced bool) []byte {
	element := func(id string, content ...string) string {
		all := strings.Join(content, "")
		return id + string(binary.BigEndian.AppendUint64(nil, 1<<56|uint64(len(all)))) + all
	}
	number := func(id string, n uint64) string { return element(id, string(binary.BigEndian.AppendUint64(nil, n))) }
	const cuesID = "\x1c\x53\xbb\x6b"
	seekHead := func(cues int) string {
		return element("\x11\x4d\x9b\x74", element("\x4d\xbb", element("\x53\xab", cuesID), number("\x53\xac", uint64(cues))))
	}
	picture := element("\xae", number("\xd7", 1), number("\x83", 1), element("\x86", "V_VP8"), number("\x23\xe3\x83", 40e6),
		element("\xe0", number("\xb0", 160), number("\xba", 90)))
	subtitles := element("\xae", number("\xd7", 2), number("\x83", 17), element("\x86", "S_TEXT/UTF8"), number("\x55\xaa", map[bool]uint64{true: 1}[forced]))
	head := element("\x15\x49\xa9\x66", number("\x44\x89", math.Float64bits(600_000))) + element("\x16\x54\xae\x6b", picture, subtitles)
	cluster, at := element("\x1f\x43\xb6\x75", number("\xe7", 0), element("\xec", string(make([]byte, zeros)))), len(seekHead(0)+head)
	var cues []string
	for _, ms := range timedStarts() {
		cues = append(cues, element("\xbb", number("\xb3", ms), element("\xb7", number("\xf7", 2), number("\xf1", uint64(at)), number("\xf0", 17))))
	}
	segment := element("\x18\x53\x80\x67", seekHead(at+len(cluster)), head, cluster, element(cuesID, cues...))
	return []byte(element("\x1a\x45\xdf\xa3", element("\x42\x82", "matroska")) + segment)
}
