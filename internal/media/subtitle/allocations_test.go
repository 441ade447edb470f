package subtitle

import (
	"runtime"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// All allocations of a conversion together, also those that are garbage at once, have a limit.
func TestConversionAllocatesLittle(t *testing.T) {
	needs.NoRaceDetector(t)
	const limit = 12 * MaxSize
	for name, c := range map[string][2]string{
		"one SubRip cue of tags": {srtTimes, "<i>"},
		"one WebVTT cue of tags": {"WEBVTT\n\n" + srtTimes, "<c.a>x"},
		"one ASS cue of codes":   {assTimes, `{\i1}x`},
		"one cue of lines":       {srtTimes, "x\n"},
		"cues of tags":           {"", srtTimes + strings.Repeat("<I>", 1000) + "x\n" + srtTimes + "y\n"},
		"cues of entities":       {"", srtTimes + strings.Repeat("&<s>", 1000) + "\n" + srtTimes + "y\n"},
		"cues of styles":         {"", assTimes + "{" + strings.Repeat(`\b1`, 1000) + "}x\n" + assTimes + "y\n"},
		"cues of comments":       {"", assTimes + strings.Repeat("{}x", 1000) + "\n"},
		"cues that grow":         {"", srtTimes + strings.Repeat("&", 4000) + "\n" + srtTimes + "y\n"},
		"tiny cues":              {"", "0:0->0:1\nx\n0:0->0:1\ny\n"},
		"tiny dialogues":         {"", assTimes + `{\pos(1,2)}x` + "\n"},
		"damaged times":          {"", "0:0->\n"},
		"empty lines":            {"", "\n"},
		"one format of commas":   {"Format: start,end", ","},
		"formats":                {"", "Format:,,,,,,,,,,,,,,,\n"},
		"empty dialogues":        {"", "Dialogue:,,,,,,,,,\n"},
		"an encoding that grows": {srtTimes, "\x80\x80\x80\x80\x80\x80\x80\r"},
	} {
		if !needs.LongVariant() && !strings.HasPrefix(name, "one ") && name != "cues that grow" && !strings.HasPrefix(name, "tiny ") {
			continue
		}
		data := largest(c[0], c[1])
		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		out := fileToVTT(t, "a.en.srt", data)
		runtime.ReadMemStats(&after)
		if bytes := after.TotalAlloc - before.TotalAlloc; bytes > limit || len(out) > MaxSize {
			t.Errorf("%s: allocated %d MiB for a result of %d MiB, want at most %d and %d", name, bytes>>20, len(out)>>20, limit>>20, MaxSize>>20)
		}
	}
}

// largest returns a file of almost MaxSize: a head, and then one part again and again.
func largest(head, part string) []byte {
	return []byte(head + strings.Repeat(part, (MaxSize-len(head))/len(part)))
}
