package jellyfin

import (
	"math/rand/v2"
	"testing"

	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/media/playback"
)

// stereoBox plays H.264 up to 1080p, HEVC with 8 bits and without HDR, and no AV1. It plays Dolby sound only from MP4.
const stereoBox = `{"DirectPlayProfiles":[{"Type":"Audio"},{"Type":"Video","Container":"mp4,m4v","VideoCodec":"h264,h265,av1","AudioCodec":"aac,AC3"},
	{"Type":"Video","Container":"mkv","VideoCodec":"h264, hevc","AudioCodec":"aac"}],
	"TranscodingProfiles":[{"Type":"Audio","Protocol":"http"},{"Type":"Video","Protocol":"hls","Container":"ts","VideoCodec":"h264","AudioCodec":"ac3,mp3","MaxAudioChannels":"2"}],
	"CodecProfiles":[{"Type":"Video","Codec":"h264","Conditions":[{"Condition":"LessThanEqual","Property":"Width","Value":1920},{"Condition":"LessThanEqual","Property":"RefFrames","Value":"4"}]},
	{"Type":"Video","Codec":"hevc","Conditions":[{"Condition":"EqualsAny","Property":"VideoProfile","Value":"main|high"},{"Condition":"NotEquals","Property":"VideoRangeType","Value":"HDR10|HLG"}]},
	{"Type":"Video","Codec":"hevc","ApplyConditions":[{"Condition":"GreaterThanEqual","Property":"Width","Value":"3000"}],"Conditions":[{"Condition":"LessThanEqual","Property":"VideoFramerate","Value":"30"}]},
	{"Type":"Video","Codec":"av1","Conditions":[{"Condition":"Equals","Property":"VideoProfile","Value":"none"}]},
	{"Type":"VideoAudio","Codec":"aac","Conditions":[{"Condition":"LessThanEqual","Property":"AudioChannels","Value":"2"}]}]}`

const surroundBox = `{"DirectPlayProfiles":[{"Type":"Video","Container":"-mkv,avi","VideoCodec":null}],
	"TranscodingProfiles":[{"Type":"Video","Protocol":"hls","Container":"mp4","VideoCodec":"hevc,h264","AudioCodec":"aac,ac3","MaxAudioChannels":6}]}`

// versionFor returns the name of the version that a device gets; "" = the file itself.
func versionFor(p *deviceProfile, container string, video, audio facts.Track) string {
	film := facts.Facts{Container: container, Duration: 100, Indexed: true, Video: []facts.Track{video}, Audio: []facts.Track{audio}}
	plan := playback.NewPlan(film, p.client(container, video, audio), playback.Wish{Subtitle: playback.None}, p.limit(playback.Converters{Sound: true, Picture: true, ToneMap: true, MaxHeight: 2160}))
	if v := plan.Steps[0].Version; v != nil {
		return v.String()
	}
	return ""
}

func TestProfilesGoToThePlanner(t *testing.T) {
	picture := func(codec string, height, bits int, rate float64, hdr string) facts.Track {
		return facts.Track{Codec: codec, Width: height * 16 / 9, Height: height, BitDepth: bits, FrameRate: rate, HDR: hdr}
	}
	sound := func(codec string, channels int) facts.Track { return facts.Track{Codec: codec, Channels: channels} }
	h264, stereo := picture("h264", 1080, 8, 25, ""), sound("aac", 2)
	for i, row := range []struct {
		profile, container string
		video, audio       facts.Track
		want               string
	}{
		{stereoBox, "mkv", h264, stereo, ""},
		{stereoBox, "mp4", h264, sound("ac3", 6), ""},
		{stereoBox, "mkv", h264, sound("ac3", 6), "copy-stereo0-ts"},
		{stereoBox, "mkv", h264, sound("aac", 6), "copy-stereo0-ts"},
		{stereoBox, "avi", h264, sound("mp3", 2), "copy-copy0-ts"},
		{stereoBox, "mkv", picture("h264", 2160, 8, 25, ""), stereo, "1080-stereo0-ts"},
		{stereoBox, "mkv", picture("hevc", 2160, 8, 25, ""), stereo, ""},
		{stereoBox, "mkv", picture("hevc", 1080, 8, 60, ""), stereo, ""},
		{stereoBox, "mkv", picture("hevc", 2160, 8, 60, ""), stereo, "1080-stereo0-ts"},
		{stereoBox, "mkv", picture("hevc", 2160, 8, 25, ""), sound("dts", 6), "1080-stereo0-ts"},
		{stereoBox, "mkv", picture("hevc", 720, 10, 25, ""), stereo, "720-stereo0-ts"},
		{stereoBox, "mkv", picture("hevc", 720, 8, 25, facts.HLG), stereo, "720-stereo0-ts"},
		{stereoBox, "mp4", picture("av1", 720, 8, 25, ""), stereo, "720-stereo0-ts"},
		{surroundBox, "mp4", picture("hevc", 2160, 10, 25, facts.HDR10), sound("dts", 6), ""},
		{surroundBox, "mkv", picture("hevc", 2160, 10, 25, facts.HDR10), sound("dts", 6), "copy-dolby0"},
		{surroundBox, "mkv", h264, sound("ac3", 6), "copy-copy0"},
		{`{}`, "mkv", h264, stereo, ""},
	} {
		p, err := parseProfile(row.profile)
		if got := versionFor(p, row.container, row.video, row.audio); err != nil || got != row.want {
			t.Errorf("row %d: got %q and error %v, want %q", i, got, err, row.want)
		}
	}
}

// checkProfile checks that any profile is refused, or leads to the file itself or to a version that exists.
func checkProfile(t *testing.T, text string) {
	p, err := parseProfile(text)
	if err != nil || p == nil {
		return
	}
	if name := versionFor(p, "mkv", facts.Track{Codec: "hevc", Width: 3840, Height: 2160, BitDepth: 10}, facts.Track{Codec: "dts", Channels: 6}); name != "" {
		if _, err := playback.ParseVersion(name); err != nil {
			t.Errorf("%s gives the version %q: %v", text, name, err)
		}
	}
}

func TestDamagedProfiles(t *testing.T) {
	random := rand.New(rand.NewPCG(3, 4))
	for range 2000 {
		text := []byte(stereoBox)
		text[random.IntN(len(text))] = `-|,"0 x`[random.IntN(7)]
		checkProfile(t, string(text))
	}
}

func FuzzProfile(f *testing.F) {
	f.Add(stereoBox)
	f.Add(surroundBox)
	f.Fuzz(checkProfile)
}
