package hls_test

import (
	"bytes"
	"fmt"
	"os/exec"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/media/hls"
	"github.com/teleplay/teleplay/internal/media/playback"
	"github.com/teleplay/teleplay/internal/testkit/clips"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

func TestDeliveredAgreesWithFFprobe(t *testing.T) {
	needs.Program(t, "ffmpeg")
	t.Parallel()
	rows := [][3]string{{"854x480", "30", "480-lame0"}}
	if needs.LongVariant() {
		rows = append(rows, [3]string{"854x480", "25", "480-stereo0"})
		rows = append(rows, [][3]string{{"1280x720", "60", "720-dolby0"}, {"1000x1000", "60", "1080-surround0"}, {"1920x1080", "30", "1080-stereo0"}}...)
	}
	for _, row := range rows {
		s := open(t, clips.Clip{File: "film.mkv", Size: row[0], Rate: row[1], Seconds: 1, Args: "-c:v libx264 -preset ultrafast -c:a ac3"}.Make(t))
		probe := exec.CommandContext(t.Context(), "ffprobe", "-v", "error", "-of", "csv=p=0",
			"-show_entries", "stream=codec_name,width,height,level,channels", "-")
		probe.Stdin = bytes.NewReader(s.join(t, s.film(t, row[2]), 0, 1).bytes())
		got := strings.Join(strings.Fields(strings.ReplaceAll(string(must(probe.Output())(t)), ",", " ")), " ")
		d := hls.Delivered(s.facts, must(playback.ParseVersion(row[2]))(t))
		v, a := d.Video[0], d.Audio[0]
		if want := fmt.Sprintf("%s %d %d %d %s %d", v.Codec, v.Width, v.Height, v.Level, a.Codec, a.Channels); got != want {
			t.Errorf("%v: ffprobe finds %q, want %q", row, got, want)
		}
	}
}

func TestDeliveredBitrateHasTheConvertedSound(t *testing.T) {
	film := facts.Facts{Bitrate: 199_000, Video: []facts.Track{{Codec: "h264", Width: 640, Height: 360}}, Audio: []facts.Track{{Codec: "aac", Channels: 6}}}
	for version, want := range map[string]int64{"copy": 199_000, "copy-copy0": 199_000, "copy-dolby0": 839_000, "360-stereo0": 860_000} {
		if got := hls.Delivered(film, must(playback.ParseVersion(version))(t)).Bitrate; got != want {
			t.Errorf("%s has %d bits a second, want %d", version, got, want)
		}
	}
}
