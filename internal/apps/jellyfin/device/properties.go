package device

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/slicesx"
)

// The values of Limits.Type.
const pictureType, soundType, songType Value = "video", "videoaudio", "audio"

// The code looks for these reasons.
const (
	wrongContainer = "ContainerNotSupported"
	wrongPicture   = "VideoCodecNotSupported"
	wrongSound     = "AudioCodecNotSupported"
	wrongSize      = "VideoResolutionNotSupported"
	wrongBitrate   = "VideoBitrateNotSupported"
	wrongLevel     = "VideoLevelNotSupported"
	secondarySound = "SecondaryAudioNotSupported"
	externalSound  = "AudioIsExternal"
)

// properties has all that Jellyfin's conditions can ask for, with the reason for a failure.
var properties = map[Value]struct {
	ofSound bool
	reason  string
}{
	"width":           {false, wrongSize},
	"height":          {false, wrongSize},
	"videobitrate":    {false, wrongBitrate},
	"videolevel":      {false, wrongLevel},
	"videobitdepth":   {false, "VideoBitDepthNotSupported"},
	"videocodectag":   {false, "VideoCodecTagNotSupported"},
	"videoframerate":  {false, "VideoFramerateNotSupported"},
	"videoprofile":    {false, "VideoProfileNotSupported"},
	"videorangetype":  {false, "VideoRangeTypeNotSupported"},
	"videorotation":   {false, "VideoRotationNotSupported"},
	"refframes":       {false, "RefFramesNotSupported"},
	"isanamorphic":    {false, "AnamorphicVideoNotSupported"},
	"isinterlaced":    {false, "InterlacedVideoNotSupported"},
	"isavc":           {false, wrongPicture},
	"numstreams":      {false, "StreamCountExceedsLimit"},
	"numaudiostreams": {false, "StreamCountExceedsLimit"},
	"numvideostreams": {false, "StreamCountExceedsLimit"},

	"audiobitdepth":    {true, "AudioBitDepthNotSupported"},
	"audiobitrate":     {true, "AudioBitrateNotSupported"},
	"audiochannels":    {true, "AudioChannelsNotSupported"},
	"audioprofile":     {true, "AudioProfileNotSupported"},
	"audiosamplerate":  {true, "AudioSampleRateNotSupported"},
	"issecondaryaudio": {true, secondarySound},

	// Facts do not have these.
	"has64bitoffsets": {}, "packetlength": {}, "videotimestamp": {},
}

// track is a picture or a sound as conditions see it.
type track struct {
	kind             Value
	codec, container string
	inHLS            bool
	values           map[Value]Value // by property; "" = unknown
}

func (t track) isSound() bool { return t.kind != pictureType }

func valueOf(v any) Value { return Value(strings.ToLower(fmt.Sprint(v))) }

func ifPositive[N int | int64 | float64](n N) Value {
	if n > 0 {
		return valueOf(n)
	}
	return ""
}

// tenBitProfiles has the usual profile of a picture with more than 8 bits, for facts that lack it.
var tenBitProfiles = map[string]string{"h264": "High 10", "hevc": "Main 10", "vp9": "Profile 2"}

// pictureOf returns the first picture of a film.
func pictureOf(f facts.Facts) track {
	t := WithBitrate(f.Video[0], f)
	if t.BitDepth > 8 {
		t.Profile = cmp.Or(t.Profile, tenBitProfiles[t.Codec])
	}
	values := map[Value]Value{
		"width":           ifPositive(t.Width),
		"height":          ifPositive(t.Height),
		"videobitrate":    ifPositive(t.Bitrate),
		"videolevel":      ifPositive(t.Level),
		"videobitdepth":   ifPositive(t.BitDepth),
		"videoframerate":  ifPositive(t.FrameRate),
		"refframes":       ifPositive(t.RefFrames),
		"videocodectag":   valueOf(t.Tag),
		"videoprofile":    valueOf(t.Profile),
		"videorangetype":  valueOf(RangeType(t)),
		"videorotation":   valueOf(Rotation(t)),
		"isanamorphic":    valueOf(IsAnamorphic(t)),
		"isinterlaced":    valueOf(t.Interlaced),
		"isavc":           valueOf(t.Codec == "h264" && slices.Contains([]string{"mp4", "3gp", "mkv", "flv"}, f.Container)),
		"numstreams":      valueOf(countInside(f.Video) + countInside(f.Audio) + countInside(f.Subtitles)), // Jellyfin counts no attached fonts
		"numaudiostreams": valueOf(countInside(f.Audio)),
		"numvideostreams": valueOf(len(f.Video)),
	}
	if t.Codec == "av1" && t.Profile != "" { // its lowest level is 0
		values["videolevel"] = valueOf(t.Level)
	}
	return track{kind: pictureType, codec: t.Codec, container: f.Container, values: values}
}

// countInside counts the tracks that are not in a file beside the film.
func countInside(tracks []facts.Track) int {
	return slicesx.Count(tracks, func(t facts.Track) bool { return t.File == 0 })
}

func soundOf(kind Value, container string, t facts.Track, secondary bool) track {
	return track{kind: kind, codec: cmp.Or(t.PCM, t.Codec), container: container, values: map[Value]Value{
		"audiobitdepth":    ifPositive(t.SampleBits),
		"audiobitrate":     ifPositive(t.Bitrate),
		"audiochannels":    ifPositive(t.Channels),
		"audiosamplerate":  ifPositive(t.SampleRate),
		"audioprofile":     valueOf(t.Profile),
		"issecondaryaudio": valueOf(secondary),
	}}
}

// WithBitrate gives a picture that states no bit rate that of its whole film, as Jellyfin does.
func WithBitrate(t facts.Track, f facts.Facts) facts.Track {
	t.Bitrate = cmp.Or(t.Bitrate, f.Bitrate)
	return t
}

// RangeType returns Jellyfin's VideoRangeType of a picture.
func RangeType(t facts.Track) string {
	base := cmp.Or(strings.ToUpper(t.HDR), "SDR")
	switch {
	case t.HDR == facts.DolbyVision:
		return "DOVI"
	case t.DolbyProfile == 7:
		return "DOVIWithEL"
	case t.DolbyProfile != 8 && t.DolbyProfile != 10:
		return base
	}
	return cmp.Or(map[int]string{1: "DOVIWithHDR10", 2: "DOVIWithSDR", 4: "DOVIWithHLG"}[t.DolbyBase], "DOVIInvalid")
}

// IsAnamorphic reports whether the pixels are visibly not square. Scaling to an even size often leaves a tiny difference.
func IsAnamorphic(t facts.Track) bool { return t.PixelAspect > 0 && math.Abs(t.PixelAspect-1) > 0.01 }

// Rotation returns the angle as ffprobe has it: counterclockwise, from -180 to 90 degrees.
func Rotation(t facts.Track) int { return (540-t.Rotation)%360 - 180 }
