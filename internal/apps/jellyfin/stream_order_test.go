package jellyfin

import (
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/apps/jellyfin/device"
	"github.com/teleplay/teleplay/internal/library"
	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/media/playback"
)

// pictureLast has English, German, a time code and the picture, and beside it subtitles and French sound.
func pictureLast() source {
	return source{beside: []library.Subtitle{{}}, facts: facts.Facts{
		Container: "mp4", Streams: 4, Duration: 60, Indexed: true, Bitrate: 6_000_000,
		Video: []facts.Track{{Codec: "h264", Position: 3, Width: 1920, Height: 1080, Tag: "avc1", Profile: "Main", Level: 41, RefFrames: 3}},
		Audio: []facts.Track{{Codec: "ac3", Language: "en", Channels: 6}, {Language: "de", Position: 1}, {Language: "fr", File: 7}},
	}}
}

func TestStreamsHaveTheirPositionInTheFilm(t *testing.T) {
	want := func(streams []mediaStream, order string) {
		t.Helper()
		var names []string
		for i, s := range streams {
			names = append(names, s.Type[:1]+s.Language+map[bool]string{true: "*"}[s.IsExternal])
			if s.Index != i {
				t.Errorf("stream %d has the index %d", i, s.Index)
			}
		}
		if got := strings.Join(names, " "); got != order {
			t.Errorf("got %q, want %q", got, order)
		}
	}
	s := pictureLast()
	streams := s.describe(nil, nil).MediaStreams
	want(streams, "S* Aeng Adeu D V Afra*")
	if v := streams[4]; v.CodecTag != "avc1" || v.Profile != "Main" || v.Level != 41 || v.RefFrames != 3 || v.BitRate != 6_000_000 {
		t.Errorf("the picture is %+v", v)
	}
	s.adaptToSwiftfin(streams, true)
	want(streams, "S* Aeng Adeu D V D")
	s.facts.Streams = 0
	want(s.describe(nil, nil).MediaStreams, "S* V Aeng Adeu Afra*")
}

func TestAnIndexFromOutdatedFactsKeepsItsTrack(t *testing.T) {
	for _, row := range []struct {
		index    int64
		outdated bool
		want     int
	}{{1, false, 0}, {2, false, 1}, {2, true, 0}, {3, true, 1}, {3, false, 1}, {5, false, 2}, {0, true, -1}, {-1, false, -1}, {6, true, -1}} {
		if got := pictureLast().find(audioKind, row.index, row.outdated); got != row.want {
			t.Errorf("%+v: got the track %d", row, got)
		}
	}
}

func requestWith(query string) *request {
	q := &request{parameters: &parameters{values: map[string][]string{}}}
	for pair := range strings.SplitSeq(query, "&") {
		name, value, _ := strings.Cut(pair, "=")
		q.add(name, value)
	}
	return q
}

func TestAQueryServesAsAProfile(t *testing.T) {
	r := device.Request{Film: pictureLast().facts, Burn: playback.None, Converters: playback.Converters{Sound: true, Picture: true}}
	for query, want := range map[string]string{
		"VideoCodec=hevc,H264&MaxWidth=0&hevc-level=30": "copy-copy0-ts",
		"AudioCodec=aac":                "copy-surround0-ts",
		"TranscodingMaxAudioChannels=2": "copy-stereo0-ts",
		"MaxWidth=1280":                 "720-copy0-ts",
		"VideoBitrate=2000000":          "480-copy0-ts",
		"h264-level=40":                 "1080-copy0-ts",
	} {
		if got := profileOfQuery(requestWith(query), "ts").Decide(r).Version; got == nil || got.String() != want {
			t.Errorf("%s: got %v, want %s", query, got, want)
		}
	}
}

func TestTheAddressSaysWhatWasTried(t *testing.T) {
	p := player{q: requestWith("AllowVideoStreamCopy=false&AllowAudioStreamCopy=true")}
	if got := p.addressSuffix(course{Decision: device.Decision{Reasons: []string{"A", "B"}}}); got != "&TranscodeReasons=A,B&allowVideoStreamCopy=false" {
		t.Errorf("got %s", got)
	}
}
