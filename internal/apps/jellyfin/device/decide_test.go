package device

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/media/hls"
	"github.com/teleplay/teleplay/internal/media/playback"
)

// stereoBox plays H.264 up to 1080p, HEVC with 8 bits and without HDR, and no AV1. It plays Dolby sound only from MP4.
const stereoBox = `{"DirectPlayProfiles":[{"Type":"Audio"},{"Type":"Video","Container":"mp4,m4v","VideoCodec":"h264,h265,av1","AudioCodec":"aac,AC3"},
	{"Type":"Video","Container":"mkv","VideoCodec":"h264, hevc","AudioCodec":"aac"}],
	"TranscodingProfiles":[{"Type":"Audio","Protocol":"http"},{"Type":"Video","Protocol":"hls","Container":"ts","VideoCodec":"h264","AudioCodec":"ac3,mp3","MaxAudioChannels":"2"}],
	"CodecProfiles":[{"Type":"Video","Codec":"h264","Conditions":[{"Condition":"LessThanEqual","Property":"Width","Value":1920},{"Condition":"LessThanEqual","Property":"RefFrames","Value":"4","IsRequired":false}]},
	{"Type":"Video","Codec":"hevc","Conditions":[{"Condition":"EqualsAny","Property":"VideoProfile","Value":"main|high","IsRequired":false},{"Condition":"NotEquals","Property":"VideoRangeType","Value":"HDR10|HLG"}]},
	{"Type":"Video","Codec":"hevc","ApplyConditions":[{"Condition":"GreaterThanEqual","Property":"Width","Value":"3000"}],"Conditions":[{"Condition":"LessThanEqual","Property":"VideoFramerate","Value":"30"}]},
	{"Type":"Video","Codec":"av1","Conditions":[{"Condition":"Equals","Property":"VideoProfile","Value":"none","IsRequired":false}]},
	{"Type":"VideoAudio","Codec":"aac","Conditions":[{"Condition":"LessThanEqual","Property":"AudioChannels","Value":"2"}]}]}`

const surroundBox = `{"DirectPlayProfiles":[{"Type":"Video","Container":"-mkv,avi","VideoCodec":null}],
	"TranscodingProfiles":[{"Type":"Video","Protocol":"hls","Container":"mp4","VideoCodec":"hevc,h264","AudioCodec":"aac,ac3","MaxAudioChannels":6}]}`

// usualRequest is for an MP4 with H.264 in 1080p and two tracks of stereo AAC.
func usualRequest() Request {
	picture := facts.Track{
		Codec: "h264", Tag: "avc1", Profile: "High", Level: 41, RefFrames: 5, Width: 1920, Height: 1080, BitDepth: 8, FrameRate: 24000.0 / 1001,
	}
	sound := facts.Track{Codec: "aac", Profile: "LC", Channels: 2, SampleRate: 44100, Bitrate: 256_000}
	return Request{
		Film: facts.Facts{
			Container: "mp4", Duration: 100, Bitrate: 12_000_000, Indexed: true, Streams: 40,
			Video: []facts.Track{picture}, Audio: []facts.Track{sound, sound}, Subtitles: []facts.Track{{Codec: "vobsub"}},
		},
		Burn: playback.None, Converters: playback.Converters{Sound: true, Picture: true, ToneMap: true, MaxHeight: 2160},
	}
}

// versionFor returns the name of the version that a device gets; "" = the file itself.
func versionFor(p *Profile, container string, video, audio facts.Track) string {
	r := usualRequest()
	r.Film.Container, r.Film.Video[0], r.Film.Audio[0] = container, video, audio
	if v := p.Decide(r).Version; v != nil {
		return v.String()
	}
	return ""
}

func TestListsOfContainersAndCodecs(t *testing.T) {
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
		p, err := Parse(row.profile)
		if got := versionFor(p, row.container, row.video, row.audio); err != nil || got != row.want {
			t.Errorf("row %d: got %q and error %v, want %q", i, got, err, row.want)
		}
	}
}

// conditions returns the JSON of conditions such as "Width LessThanEqual 1280". A question mark makes one optional.
func conditions(list ...string) string {
	var out []string
	for _, text := range list {
		text, optional := strings.CutSuffix(text, "?")
		w := strings.SplitN(text, " ", 3)
		out = append(out, fmt.Sprintf(`{"Property":%q,"Condition":%q,"Value":%q%s}`, w[0], w[1], w[2], map[bool]string{true: `,"IsRequired":false`}[optional]))
	}
	return "[" + strings.Join(out, ",") + "]"
}

func limits(kind, codec string, list ...string) string {
	return fmt.Sprintf(`"CodecProfiles":[{"Type":%q,"Codec":%q,"Conditions":%s}]`, kind, codec, conditions(list...))
}

// profileWith returns a profile with some fields. Unless they say otherwise, it plays all MP4 files and all in HLS with MP4.
func profileWith(t *testing.T, fields string) *Profile {
	t.Helper()
	p, err := Parse("{" + fields + "}")
	if err != nil {
		t.Fatal(fields, err)
	}
	if p.DirectPlayProfiles == nil {
		p.DirectPlayProfiles = []Formats{{Type: "video", Container: "mp4"}}
	}
	if p.TranscodingProfiles == nil {
		p.TranscodingProfiles = []Formats{{Type: "video", Protocol: "hls", Container: "mp4"}}
	}
	return p
}

func wantDecision(t *testing.T, fields, want string, list ...func(*Request)) {
	t.Helper()
	r := usualRequest()
	for _, change := range list {
		change(&r)
	}
	d, got := profileWith(t, fields).Decide(r), "direct"
	if d.Version != nil {
		got = d.Version.String()
	}
	if got = strings.ReplaceAll(strings.Join(append([]string{got}, d.Reasons...), " "), "NotSupported", ""); got != want {
		t.Errorf("%s: got %q, want %q", fields, got, want)
	}
}

func matroska(r *Request)    { r.Film.Container, r.Film.Video[0].Tag = "mkv", "" }
func hev1(r *Request)        { r.Film.Video[0].Codec, r.Film.Video[0].Tag = "hevc", "hev1" }
func secondSound(r *Request) { r.Audio = 1 }
func noFFmpeg(r *Request)    { r.Converters = playback.Converters{} }
func noEncoder(r *Request)   { r.Converters = playback.Converters{Sound: true} }

func withSound(codec string, channels int) func(*Request) {
	return func(r *Request) { r.Film.Audio[0] = facts.Track{Codec: codec, Channels: channels} }
}

func TestConditionsOnThePicture(t *testing.T) {
	for condition, want := range map[string]string{
		"VideoLevel LessThanEqual 41":         "direct",
		"VideoLevel LessThanEqual 40?":        "1080-stereo0 VideoLevel",
		"VideoLevel LessThanEqual 31":         "720-stereo0 VideoLevel",
		"VideoLevel EqualsAny 40|41.0":        "direct",
		"VideoBitrate LessThanEqual 12000000": "direct",
		"VideoBitrate LessThanEqual 5000000":  "720-stereo0 VideoBitrate",
		"VideoBitrate LessThanEqual 1000":     "360-stereo0 VideoBitrate",
		"RefFrames LessThanEqual 4":           "1080-stereo0 RefFrames",
		"Width LessThanEqual 1000":            "480-stereo0 VideoResolution",
		"Height GreaterThanEqual 1080":        "direct",
		"VideoFramerate Equals 23.976":        "direct",
		"VideoProfile EqualsAny main|HIGH":    "direct",
		"VideoProfile NotEquals high":         "1080-stereo0 VideoProfile",
		"IsAvc Equals True":                   "direct",
		"NumAudioStreams Equals 1":            "copy-copy0 StreamCountExceedsLimit",
		"AudioChannels Equals 1":              "direct",
		"PacketLength Equals 188?":            "direct",
		"PacketLength Equals 188":             "1080-stereo0 UnknownVideoStreamInfo",
		"Unheard Equals 1":                    "1080-stereo0 UnknownVideoStreamInfo",
	} {
		wantDecision(t, limits("Video", "h264", condition), want)
		wantDecision(t, limits("Video", "hevc", condition), "direct")
	}
	on := func(condition string) string { return limits("Video", "", condition) }
	upright := func(r *Request) { r.Film.Video[0].Rotation = 90 }
	wantDecision(t, on("Unheard Equals 1"), "direct UnknownVideoStreamInfo", noEncoder)
	wantDecision(t, on("VideoRotation Equals -90"), "direct", upright)
	wantDecision(t, limits("Video", "", "VideoRotation Equals 0", "Height LessThanEqual 1080"), "480-stereo0 VideoRotation", upright)
	wantDecision(t, on("IsInterlaced NotEquals true"), "1080-stereo0 InterlacedVideo", func(r *Request) { r.Film.Video[0].Interlaced = true })
	wantDecision(t, on("IsAnamorphic NotEquals true"), "1080-stereo0 AnamorphicVideo", func(r *Request) { r.Film.Video[0].PixelAspect = 1.33 })
	wantDecision(t, on("IsAnamorphic NotEquals true"), "direct", func(r *Request) { r.Film.Video[0].PixelAspect = 1.001 })
	wantDecision(t, on("VideoFramerate LessThanEqual 30"), "720-stereo0 VideoFramerate", func(r *Request) { // at 1080 it would keep its rate
		r.Film.Video[0] = facts.Track{Codec: "h264", Width: 1000, Height: 1000, FrameRate: 60}
	})
}

func TestCopyingRepairsWhatIsNotInThePicture(t *testing.T) {
	tag, first := limits("Video", "hevc", "VideoCodecTag EqualsAny hvc1|dvh1"), limits("VideoAudio", "", "IsSecondaryAudio Equals false?")
	wantDecision(t, tag, "copy-copy0 VideoCodecTag", hev1)
	wantDecision(t, tag, "copy-copy0 Container VideoCodecTag", hev1, matroska)
	wantDecision(t, tag, "direct", hev1, func(r *Request) { r.Film.Video[0].Tag = "hvc1" })
	wantDecision(t, first, "direct")
	wantDecision(t, first, "copy-copy1 SecondaryAudio", secondSound)
	wantDecision(t, first, "direct SecondaryAudio", secondSound, noFFmpeg)
	wantDecision(t, "", "direct", secondSound)
	wantDecision(t, first, "copy-stereo0of7 AudioIsExternal", secondSound, func(r *Request) { r.Film.Audio[1].File = 7 })
	for most, want := range map[string]string{"4": "direct", "3": "copy-copy0 StreamCountExceedsLimit"} {
		wantDecision(t, `"ContainerProfiles":[{"Type":"Video","Conditions":`+conditions("NumStreams LessThanEqual "+most)+`}]`, want)
	}
	for ranges, want := range map[string]string{"SDR|DOVIWithHDR10": "direct", "SDR|HDR10": "copy-copy0 VideoRangeType", "SDR": "1080-stereo0 VideoRangeType"} {
		wantDecision(t, limits("Video", "", "VideoRangeType EqualsAny "+ranges), want, func(r *Request) {
			r.Film.Video[0] = facts.Track{Codec: "hevc", Width: 1920, Height: 1080, HDR: facts.HDR10, DolbyProfile: 8, DolbyBase: 1}
		})
	}
	for container, want := range map[string]string{"mp4": "copy-copy0 VideoLevel", "ts": "1080-stereo0 VideoLevel"} {
		wantDecision(t, fmt.Sprintf(`"CodecProfiles":[{"Container":"hls","SubContainer":%q,"Conditions":%s},{"Conditions":%s}]`,
			container, conditions("VideoLevel LessThanEqual 51"), conditions("VideoLevel LessThanEqual 40")), want)
	}
}

func TestConditionsOnTheSound(t *testing.T) {
	wantDecision(t, limits("VideoAudio", "aac", "AudioProfile NotEquals HE-AAC"), "direct")
	wantDecision(t, limits("VideoAudio", "aac", "AudioProfile NotEquals HE-AAC"), "copy-stereo0 AudioProfile", withSound("aac", 2))
	wantDecision(t, limits("VideoAudio", "", "AudioSampleRate Equals 48000"), "copy-stereo0 AudioSampleRate")
	wantDecision(t, limits("VideoAudio", "", "AudioChannels LessThanEqual 6"), "copy-dolby0 AudioChannels", withSound("eac3", 8))
	wantDecision(t, limits("VideoAudio", "", "AudioBitrate LessThanEqual 400000"), "copy-surround0 AudioBitrate", withSound("dts", 6))
	for kind, want := range map[string]string{"pcm_s24le": "direct", "pcm_bluray": "copy-stereo0 AudioCodec"} {
		wantDecision(t, `"DirectPlayProfiles":[{"Type":"Video","AudioCodec":"pcm_s16le,pcm_s24le"}]`, want, func(r *Request) {
			r.Film.Audio[0] = facts.Track{Codec: "pcm", PCM: kind}
		})
	}

	songs := limits("Audio", "", "AudioBitDepth LessThanEqual 16")
	wantDecision(t, songs, "direct")
	p := profileWith(t, songs+`,"DirectPlayProfiles":[{"Type":"Video"},{"Type":"Audio","Container":"m4a","AudioCodec":"alac"}]`)
	got := fmt.Sprint(p.SongProblems("m4a", facts.Track{Codec: "alac", SampleBits: 16}), p.SongProblems("flac", facts.Track{Codec: "flac", SampleBits: 24}))
	if got != "[] [ContainerNotSupported AudioBitDepthNotSupported]" {
		t.Errorf("the songs have the problems %s", got)
	}
}

func TestChoiceAmongTranscodingProfiles(t *testing.T) {
	const ts = `{"Type":"Video","Protocol":"hls","Container":"ts","VideoCodec":"h264","AudioCodec":"aac"}`
	const mp4 = `{"Type":"Video","Protocol":"hls","Container":"mp4","VideoCodec":"h264,hevc","AudioCodec":"aac,flac"}`
	const single = `{"Type":"Video","Protocol":"http","Container":"mp4"}`
	want := func(list, version string, more ...func(*Request)) {
		t.Helper()
		wantDecision(t, `"TranscodingProfiles":[`+list+`]`, version+" Container", append(more, matroska)...)
	}
	want(ts+","+mp4, "copy-copy0-ts")
	want(mp4+","+ts, "copy-copy0")
	want(ts+","+mp4, "copy-copy0", hev1)
	want(ts+","+mp4, "copy-copy0", withSound("flac", 2))
	want(single+","+ts, "copy-copy0-ts")
	want(single, "copy-copy0")
	want(`{"Type":"Video","Protocol":"hls","Context":"Static"}`, "direct")
	want(`{"Type":"Video","Container":"m3u8","Conditions":`+conditions("Width LessThanEqual 1280")+`}`, "720-stereo0-ts")
	const noAAC = `{"Type":"Video","Protocol":"hls","AudioCodec":"ac3,mp3","MaxAudioChannels":2}`
	want(noAAC, "copy-lame0-ts", func(r *Request) { r.Converters.MP3 = true })
	want(noAAC, "copy-stereo0-ts")
	const onlyDolby = `{"Type":"Video","Protocol":"hls","AudioCodec":"ac3","MaxAudioChannels":8}`
	want(onlyDolby, "copy-stereo0-ts", withSound("aac", 1))
	want(onlyDolby, "copy-stereo0-ts", withSound("aac", 2))
	want(onlyDolby, "copy-dolby0-ts", withSound("aac", 6))
	wantDecision(t, `"Name":"Official Roku Client","TranscodingProfiles":[`+ts+","+mp4+`]`, "copy-stereo0-ts Container", matroska, withSound("flac", 2))
}

func TestLimitsOfTheRequest(t *testing.T) {
	bitrate := func(n int64) func(*Request) { return func(r *Request) { r.MaxBitrate = n } }
	inPlaylist := func(r *Request) { r.SubtitlesNeedVersion = true }
	burn := func(r *Request) { r.SubtitlesNeedVersion, r.Burn = true, 0 }
	noDecoder := func(r *Request) { r.Film.Audio[0] = facts.Track{Codec: "ac4", NoDecoder: true} }
	wantDecision(t, "", "direct", bitrate(12_000_000))
	wantDecision(t, "", "1080-copy0 ContainerBitrateExceedsLimit", bitrate(11_000_000), withSound("ac3", 6))
	wantDecision(t, "", "720-stereo0 ContainerBitrateExceedsLimit", bitrate(4_000_000), withSound("ac3", 6))
	wantDecision(t, "", "copy-dolby0 Container", bitrate(12_000_000), matroska, withSound("dts", 6))
	wantDecision(t, "", "360-stereo0 ContainerBitrateExceedsLimit", bitrate(1))
	wantDecision(t, "", "direct ContainerBitrateExceedsLimit", bitrate(1), noEncoder)
	wantDecision(t, "", "copy-copy0 SubtitleCodec", inPlaylist)
	wantDecision(t, "", "1080-stereo0-burn0 SubtitleCodec", burn)
	wantDecision(t, "", "direct SubtitleCodec", burn, noEncoder)
	wantDecision(t, "", "copy-copy0 Container SubtitleCodec", burn, noEncoder, matroska)
	wantDecision(t, "", "direct SubtitleCodec", burn, noDecoder)
	wantDecision(t, "", "copy Container", matroska, noDecoder)
	fragmented := func(r *Request) { r.Film.Fragmented = true }
	wantDecision(t, "", "copy-copy0 Container", fragmented)
	wantDecision(t, "", "direct", fragmented, func(r *Request) { r.Film.Duration = 5 })
	wantDecision(t, "", "direct Container", fragmented, func(r *Request) { r.Converters = playback.Converters{} })
	wantDecision(t, "", "direct Container", fragmented, noDecoder)
	wantDecision(t, "", "copy-stereo0 Container", matroska, withSound("ac3", 6), func(r *Request) { r.MaxChannels = 2 })
	wantDecision(t, "", "copy-stereo0 DirectPlayError", func(r *Request) { r.NoDirect, r.NoSoundCopy = true, true })
	wantDecision(t, "", "1080-stereo0 DirectPlayError", func(r *Request) { r.NoDirect, r.NoPictureCopy = true, true })
}

func TestRandomLimitsHoldForWhatIsDelivered(t *testing.T) {
	random := rand.New(rand.NewPCG(5, 6))
	for range 300 {
		width, level, channels := 640+random.IntN(4000), 31+random.IntN(30), 2+random.IntN(7)
		atMost := func(property string, n int) string { return fmt.Sprint(property, " LessThanEqual ", n) }
		p := profileWith(t, fmt.Sprintf(`"CodecProfiles":[{"Type":"Video","Conditions":%s},{"Type":"VideoAudio","Conditions":%s}]`,
			conditions(atMost("Width", width), atMost("VideoLevel", level)), conditions(atMost("AudioChannels", channels))))
		shows := func(f facts.Facts) bool { return f.Video[0].Width <= width && f.Video[0].Level <= level }
		plays := func(f facts.Facts) bool { return shows(f) && f.Audio[0].Channels <= channels }
		r := usualRequest()
		picture := &r.Film.Video[0]
		picture.Width, picture.Height, picture.Level = 16+random.IntN(4000), 16+random.IntN(2200), 10+random.IntN(50)
		r.Film.Audio[0].Channels = 1 + random.IntN(8)
		v := p.Decide(r).Version
		if (v == nil) != plays(r.Film) || (v != nil && ((v.Height == 0) != shows(r.Film) || !plays(hls.Delivered(r.Film, *v)))) {
			t.Fatalf("%+v gets the version %v of %+v", p, v, r.Film)
		}
	}
}

// checkProfile checks that any profile is refused, or leads to the file itself or to a version that exists.
func checkProfile(t *testing.T, text string) {
	p, err := Parse(text)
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
	if _, err := Parse(`{"CodecProfiles":[` + strings.Repeat("{},", maxSize/3) + "{}]}"); err == nil {
		t.Error("a profile above the size limit was accepted")
	}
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

func TestNamesOfOldFormats(t *testing.T) {
	const formats = `"DirectPlayProfiles":[{"Type":"Video","Container":"3gp"},{"Type":"Video","Container":"mp4","VideoCodec":"mpeg"}]`
	wantDecision(t, formats, "direct", func(r *Request) { r.Extension, r.Film.Video[0].Codec = ".3gp", "h263" })
	wantDecision(t, formats, "1080-stereo0 VideoCodec", func(r *Request) { r.Film.Video[0].Codec = "mpeg1" })
}
