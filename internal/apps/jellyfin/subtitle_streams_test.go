package jellyfin

import (
	"path"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/apps/jellyfin/device"
	"github.com/teleplay/teleplay/internal/library"
	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/media/playback"
)

func TestEachSubtitleHasAMethodThatShowsIt(t *testing.T) {
	const vtt, srt, ass, inHLS = "External:webvtt.vtt", "External:subrip.srt", "External:ass.ass", "Hls:webvtt"
	all, noEncoder := playback.Converters{Sound: true, Picture: true}, playback.Converters{Sound: true}
	for _, row := range []struct {
		ways, container, tracks string
		converters              playback.Converters
		converted               bool
		want                    []string // for an SRT file, an ASS file and the tracks; "" = not listed
	}{
		{"external=vtt,ass", "mkv", "srt ass webvtt pgs vobsub", all, false, []string{vtt, ass, vtt, ass, vtt, "Encode:pgssub", "Encode:dvdsub"}},
		{"external=vtt,srt", "mkv", "ass pgs kate", noEncoder, false, []string{vtt, vtt, vtt, "", ""}},
		{"external=ssa,pgssub", "mkv", "srt pgs", all, false, []string{ass, ass, ass, "External:pgssub.pgssub"}},
		{"external=subrip,pgssub", "ts", "pgs", all, false, []string{srt, srt, "Encode:pgssub"}},
		{"embed=srt,dvdsub external=srt", "mkv", "srt vobsub ass srt", all, false, []string{srt, srt, "Embed:subrip", "Embed:dvdsub", srt, srt}},
		{"embed=srt,dvdsub external=srt", "mkv", "srt vobsub", all, true, []string{srt, srt, srt, "Encode:dvdsub"}},
		{"embed=mov_text", "mp4", "mov_text", all, false, []string{"", "", "Embed:mov_text"}},
		{"hls=vtt", "mp4", "mov_text", noEncoder, false, []string{inHLS, inHLS, inHLS}},
		{"hls=vtt", "mp4", "mov_text", playback.Converters{}, false, []string{"", "", ""}},
		{"encode=srt,ass,pgssub", "mkv", "srt pgs", all, false, []string{"", "", "", "Encode:pgssub"}},
		{"", "mkv", "ass", all, false, []string{vtt, vtt, vtt}},
	} {
		p := &device.Profile{DirectPlayProfiles: []device.Formats{{}}, TranscodingProfiles: []device.Formats{{Type: "video", Protocol: "hls"}}}
		for way := range strings.FieldsSeq(row.ways) {
			method, formats, _ := strings.Cut(way, "=")
			p.SubtitleProfiles = append(p.SubtitleProfiles, device.SubtitleProfile{Method: device.Value(method), Format: device.Value(formats)})
		}
		c := course{source: source{beside: []library.Subtitle{{}, {Styled: true}}}}
		c.facts = facts.Facts{Container: row.container, Duration: 60, Indexed: true, Video: []facts.Track{{Codec: "h264", Width: 640, Height: 360}}}
		for codec := range strings.FieldsSeq(row.tracks) {
			c.facts.Subtitles = append(c.facts.Subtitles, facts.Track{Codec: codec})
		}
		if row.converted {
			c.Version = &playback.Version{}
		}
		streams := c.describe(p, c.Version).MediaStreams
		c.hideUnusableSubtitles(streams, p, device.Request{Film: c.facts, Audio: playback.None, Converters: row.converters})
		var got []string
		for _, s := range streams {
			switch s.Type {
			case "Subtitle":
				got = append(got, s.DeliveryMethod+":"+s.Codec+path.Ext(s.DeliveryURL))
			case "Data":
				got = append(got, "")
			}
		}
		if strings.Join(got, "|") != strings.Join(row.want, "|") || (c.subtitles == playback.None) != (row.want[0] == "") {
			t.Errorf("%+v: got %q, and the chosen stream is %d", row, got, c.subtitles)
		}
	}
}

func TestOtherTracksGetTheClosestVersion(t *testing.T) {
	film := facts.Facts{
		Container: "mkv", Duration: 60, Indexed: true, Video: []facts.Track{{Codec: "h264", Width: 1920, Height: 1080}},
		Subtitles: []facts.Track{{Codec: "pgs"}},
		Audio:     []facts.Track{{Codec: "ac3", Channels: 6}, {Codec: "ac3", Channels: 2}, {Codec: "dts", Channels: 6}, {Codec: "ac3", Channels: 2, File: 7}},
	}
	for _, row := range []struct {
		planned     string
		audio, burn int
		want        string
	}{
		{"copy-stereo0-ts", 0, -1, "copy-stereo0-ts"},
		{"copy-copy0-ts", 1, -1, "copy-copy1-ts"},
		{"copy-copy1", 0, -1, "copy-stereo0"},
		{"1080-dolby0", 2, -1, "1080-dolby2"},
		{"1080-dolby0", 1, -1, "1080-stereo1"},
		{"copy-copy0", 3, -1, "copy-stereo0of7"},
		{"copy-copy0-ts", 0, 0, "720-copy0-burn0-ts"},
		{"480-stereo0-burn0", 0, -1, "480-stereo0"},
	} {
		planned, err := playback.ParseVersion(row.planned)
		possible := playback.Possible(film, row.audio, row.burn, playback.Converters{Sound: true, Picture: true})
		if got := closestVersion(film, planned, possible, 5e6); err != nil || got.String() != row.want {
			t.Errorf("%+v: got %v and error %v", row, got, err)
		}
	}
}
