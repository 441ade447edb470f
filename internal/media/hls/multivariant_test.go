package hls

import (
	"testing"

	"github.com/teleplay/teleplay/internal/media/facts"
)

func TestMultivariantPlaylist(t *testing.T) {
	film := facts.Facts{
		Bitrate: 1e6, Audio: []facts.Track{{Codec: "eac3"}},
		Video: []facts.Track{{Codec: "hevc", CodecString: "hev1.2.4.L150.90", Width: 3840, Height: 2160, FrameRate: 25, HDR: facts.HDR10}},
	}
	got := Multivariant(film, "index.m3u8", []Rendition{{Name: "a\"\r\n#b\\", URI: "0"}, {Name: "a #b", Language: "de", URI: "1", Chosen: true}})
	const want = `#EXTM3U
#EXT-X-MEDIA:TYPE=SUBTITLES,GROUP-ID="text",NAME="a #b",URI="0"
#EXT-X-MEDIA:TYPE=SUBTITLES,GROUP-ID="text",NAME="a #b 2",LANGUAGE="de",DEFAULT=YES,AUTOSELECT=YES,URI="1"
#EXT-X-STREAM-INF:BANDWIDTH=2000000,CODECS="hvc1.2.4.L150.90,ec-3",RESOLUTION=3840x2160,FRAME-RATE=25.000,VIDEO-RANGE=PQ,SUBTITLES="text"
index.m3u8
`
	if string(got) != want {
		t.Errorf("got\n%s", got)
	}
}
