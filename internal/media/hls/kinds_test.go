package hls_test

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/media/hls"
	"github.com/teleplay/teleplay/internal/testkit/clips"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

func frameRate(c clips.Clip) float64 {
	frames, per := 0.0, 1.0
	fmt.Sscanf(c.Rate, "%f/%f", &frames, &per)
	return frames / per
}

// check checks all that must hold for the whole of a clip with a steady sound.
func check(t *testing.T, c clips.Clip, s *source, f *hls.Film, version string, out *output) played {
	t.Helper()
	rate, seconds := frameRate(c), cmp.Or(c.Seconds, clips.Seconds)
	hold, last := 1/rate, int(math.Ceil(float64(seconds)*rate))-1
	if strings.Contains(c.File, "variable") {
		hold, last = 3/rate, last/3*3
	}
	hasSound := strings.Contains(version, "-")
	p := play(t, out.bytes(), s.facts.Video[0].Rotation, hasSound)
	zero := p.checkFrames(t, rate, 0, last, hold)
	if math.Abs(zero) > 0.1 {
		t.Errorf("the first frame belongs at %.3f s", zero)
	}
	if hasSound {
		slack := 0.00002 // a sample
		if strings.Contains(version, "-copy") {
			slack = 0.002 // the times in Matroska are rounded
			if s.facts.Container == "ps" {
				slack = 0.033 // ffmpeg gives some frames of a DVD the time of the next one
			}
		}
		p.checkSound(t, 0, float64(seconds), slack)
		p.checkBeeps(t, zero, 1, seconds-1)
	}
	return p
}

// The short variant has one kind for each way through the arguments, and two runs. The long one has all kinds and
// versions, and five runs.
func TestFragmentsOfSeparateRunsFitTogether(t *testing.T) {
	t.Parallel()
	short := map[string]string{
		"download-h264-eac3.mkv":        "copy-surround0",
		"download-h264-ac3.mp4":         "copy-copy0",
		"download-mpeg4-mp3.avi":        "360-dolby0",
		"broadcast-mpeg2-late-start.ts": "360-stereo0",
	}
	more := map[string][]string{"download-hevc-aac.mkv": {"copy-surround0"}, "recording-h264-ac3-late-start.mkv": {"360-copy0"}}
	for _, c := range clips.All() {
		if !needs.LongVariant() {
			if c.Seconds = 10; short[c.File] == "" {
				continue
			}
		}
		t.Run(c.File, func(t *testing.T) {
			t.Parallel()
			s := open(t, c.Make(t))
			versions := []string{short[c.File]}
			if needs.LongVariant() {
				versions = slices.Concat(allVersions(s), more[c.File], versions)
			}
			for _, version := range slices.Compact(slices.Sorted(slices.Values(versions))) {
				if version == "" {
					continue
				}
				t.Run(version, func(t *testing.T) {
					f := s.film(t, version)
					borders := []int{0, f.Fragments() / 2, f.Fragments()}
					if needs.LongVariant() {
						borders = slices.Compact([]int{0, 1, f.Fragments() / 2, f.Fragments()/2 + 1, f.Fragments() - 1, f.Fragments()})
					}
					s.processes = 0
					check(t, c, s, f, version, s.join(t, f, borders...))
					// its seeks are coarse
					if runs := len(borders) - 1; s.processes != runs && !strings.Contains(c.File, "long-gop") && s.facts.Container != "rm" {
						t.Errorf("%d runs needed %d processes", runs, s.processes)
					}
				})
			}
		})
	}
}

func allVersions(s *source) (versions []string) {
	if len(s.facts.Audio) == 0 {
		return []string{"360"}
	}
	picture := "360"
	if s.facts.Indexed && slices.Contains([]string{"h264", "hevc", "av1", "vp9"}, s.facts.Video[0].Codec) {
		picture, versions = "copy", append(versions, "copy-stereo0")
	}
	if slices.Contains([]string{"aac", "mp3", "ac3", "eac3", "opus", "flac"}, s.facts.Audio[0].Codec) {
		versions = append(versions, picture+"-copy0")
	}
	return append(versions, "360-stereo0")
}
