package embedded_test

import (
	"bytes"
	"encoding/binary"
	"runtime"
	"slices"
	"strings"
	"testing"
)

// Each of these small films once cost gigabytes for one window.
func TestHostileFilms(t *testing.T) {
	box := func(kind, content string) string {
		return string(binary.BigEndian.AppendUint32(nil, uint32(8+len(content)))) + kind + content
	}
	const trackTwo, manySamples = "\x00\x00\x00\x00\x00\x00\x00\x02", "\x00\x00\x00\x00\x00\x01\x00\x00"
	moof := box("moof", box("traf", box("tfhd", trackTwo)+box("tfdt", "")+box("trun", manySamples)))
	fragmented := clips(t)["fragments.mp4"]
	head := string(fragmented[:bytes.Index(fragmented, []byte("moof"))-4])
	large := []line{{1000, 2000, strings.Repeat("a", 1<<20) + "\n\n"}}

	for name, f := range map[string]*film{
		"an index that repeats a large block": recipe{seconds: 4, index: everything, zlib: true, lines: large, repeats: 1000}.make(),
		"large names before empty texts": recipe{
			seconds: 4, index: onlyPictures, codec: "D_WEBVTT/SUBTITLES", zlib: true, lines: slices.Repeat(large, 60),
		}.make(),
		"fragments with many empty samples": newFilm([]piece{{bytes: []byte(head + strings.Repeat(moof, 100))}}),
	} {
		track := open(t, f, 0)
		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		window(t, f, track, 0, 10)
		if runtime.ReadMemStats(&after); after.TotalAlloc-before.TotalAlloc > 100<<20 {
			t.Errorf("%s: a window has allocated %d MiB", name, (after.TotalAlloc-before.TotalAlloc)>>20)
		}
	}
}
