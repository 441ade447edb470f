// Package device reads the profile in which an app of Jellyfin says what its device plays, and decides by it how the
// device gets a film. The same conditions judge the file and each version that a node can make of it.
package device

import (
	"cmp"
	"encoding/json"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// Profile is Jellyfin's DeviceProfile.
type Profile struct {
	Name                                                  Value
	MaxStreamingBitrate, MusicStreamingTranscodingBitrate Value
	DirectPlayProfiles, TranscodingProfiles               []Formats
	ContainerProfiles, CodecProfiles                      []Limits
	SubtitleProfiles                                      []SubtitleProfile
}

// Formats lists containers and codecs that a device plays together.
type Formats struct {
	Type, Container, VideoCodec, AudioCodec Value

	// Only TranscodingProfiles have these.
	Context, Protocol, MaxAudioChannels, EnableSubtitlesInManifest Value
	Conditions                                                     []Condition
}

// Limits has the Conditions for all tracks that meet its other fields. If Container is hls, SubContainer is that of the fragments.
type Limits struct {
	Type, Codec, Container, SubContainer Value
	Conditions, ApplyConditions          []Condition
}

// SubtitleProfile is one way in which a device takes subtitles.
type SubtitleProfile struct{ Format, Method, Container, Language Value }

// maxSize limits the conditions that are checked for each version. It is several times the size of an app's profile.
const maxSize = 128 << 10

// Parse returns nil for an empty text and for null.
func Parse(text string) (p *Profile, err error) {
	if len(text) > maxSize {
		return nil, teleplay.Fail(teleplay.ErrInvalid, "bad_request", "The DeviceProfile may have at most 128 KiB.")
	}
	if text != "" && json.Unmarshal([]byte(text), &p) != nil {
		return nil, teleplay.Fail(teleplay.ErrInvalid, "bad_request", "The DeviceProfile is not valid.")
	}
	return p, nil
}

// Value is a text, a number or a list in a profile, in lower case. Apps send the same field in different JSON types.
type Value string

// UnmarshalJSON accepts each JSON type.
func (v *Value) UnmarshalJSON(b []byte) error {
	text := string(b)
	_ = json.Unmarshal(b, &text) // it changes text only for a string
	if string(b) != "null" {
		*v = Value(strings.ToLower(strings.TrimSpace(text)))
	}
	return nil
}

// Allows reports whether a list with commas allows a container or a codec of package facts. An empty list allows all,
// and a list that begins with a minus allows all others.
func (v Value) Allows(word string) bool {
	list, negated := strings.CutPrefix(string(v), "-")
	names := namesOf(strings.ToLower(word))
	return list == "" || negated != slices.ContainsFunc(strings.Split(list, ","), func(w string) bool { return slices.Contains(names, strings.TrimSpace(w)) })
}

// Number returns 0 if the value is no number.
func (v Value) Number() float64 {
	n, _ := v.number()
	return n
}

func (v Value) number() (float64, bool) {
	n, err := strconv.ParseFloat(string(v), 64)
	if err != nil || math.IsNaN(n) {
		return 0, false
	}
	return max(min(n, 1<<53), -1<<53), true
}

// otherNames has the names that apps use for a container or a codec of package facts, the usual one first.
var otherNames = map[string]string{
	"mp4": "mp4 m4v mov", "mkv": "mkv matroska", "webm": "webm mkv", "ts": "ts mpegts m2ts", "ps": "mpg mpeg vob", "asf": "asf wmv", "ogg": "ogg ogv",
	"hevc": "hevc h265", "mpeg2": "mpeg2video mpeg2", "mpeg1": "mpeg1video mpeg1", "dts": "dts dca", "pcm": "pcm_s16le pcm lpcm",
	"pcm_s16le": "pcm_s16le pcm lpcm", "pcm_s24le": "pcm_s24le pcm lpcm", "3gp": "3gp 3g2 mp4 m4v mov",
	"srt": "subrip srt", "ass": "ass ssa", "webvtt": "webvtt vtt", "pgs": "pgssub pgs", "vobsub": "dvdsub vobsub",
}

func namesOf(word string) []string { return strings.Split(cmp.Or(otherNames[word], word), " ") }

// Name returns the usual name that apps have for a container or a codec of package facts.
func Name(word string) string { return namesOf(word)[0] }
