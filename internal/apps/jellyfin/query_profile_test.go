package jellyfin

import (
	"testing"

	"github.com/teleplay/teleplay/internal/apps/jellyfin/device"
	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/media/playback"
)

func TestSoundKeepsToTheBitrateOfTheQuery(t *testing.T) {
	film := facts.Facts{
		Container: "mkv", Duration: 60, Indexed: true, Video: []facts.Track{{Codec: "h264", Width: 1920, Height: 1080}},
		Audio: []facts.Track{{Codec: "dts", Channels: 6}},
	}
	for bitrate, want := range map[string]string{"": "copy-dolby0-ts", "640000": "copy-dolby0-ts", "256000": "copy-stereo0-ts", "1": "copy-stereo0-ts"} {
		q := &request{parameters: &parameters{values: map[string][]string{"audiocodec": {"ac3"}}}}
		q.add("AudioBitrate", bitrate)
		d := profileOfQuery(q, "ts").Decide(device.Request{Film: film, Burn: playback.None, Converters: playback.Converters{Sound: true}})
		if d.Version == nil || d.Version.String() != want {
			t.Errorf("AudioBitrate=%s gives the version %v, want %s", bitrate, d.Version, want)
		}
	}
}
