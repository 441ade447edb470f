package playback

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/texts"
)

// Client lists what a player can do, in the words of the parameter can in openapi.json. Unknown words mean nothing.
type Client []string

// ParseClient reads words with commas between them.
func ParseClient(can string) Client { return strings.Split(can, ",") }

func (c Client) can(word string) bool { return slices.Contains(c, word) }

// The methods that end in Problem say why a client cannot play something, as a statement without a full stop, or return zero.

func (c Client) containerProblem(f facts.Facts) texts.Message {
	if c.can(f.Container) {
		return texts.Message{}
	}
	if c.can("slow-" + f.Container) {
		return texts.New("This browser may take long to start {format} files", texts.Values{"format": displayName(f.Container)})
	}
	return texts.New("This device cannot open {format} files", texts.Values{"format": displayName(f.Container)})
}

func (c Client) pictureProblem(t facts.Track) texts.Message {
	switch {
	case !c.can(t.Codec):
		return texts.New("This device cannot play {format} video", texts.Values{"format": displayName(t.Codec)})
	case t.BitDepth > 8 && !c.can(fmt.Sprintf("%s-%d", t.Codec, t.BitDepth)):
		return texts.Plural(t.BitDepth,
			"This device cannot play {format} video with {count} bit",
			"This device cannot play {format} video with {count} bits",
			texts.Values{"format": displayName(t.Codec)})
	case t.Chroma != "" && t.Chroma != "420":
		return texts.New("This device cannot play the film's colour format")
	case t.HDR == facts.DolbyVision && !c.can("dolby-vision"):
		return texts.New("This device cannot show Dolby Vision")
	case heightClass(t) > c.maxHeight():
		// Translators: {height} is a plain number, so "720p" stays one word in each direction.
		return texts.New("This device cannot play pictures above {height}p", texts.Values{"height": c.maxHeight()})
	}
	return texts.Message{}
}

func (c Client) soundProblem(t facts.Track) texts.Message {
	if t.File != 0 {
		return texts.New("This track is in a separate file")
	}
	if c.can(t.Codec) {
		return texts.Message{}
	}
	return texts.New("This device cannot play {format} sound", texts.Values{"format": displayName(t.Codec)})
}

// Players accept these codecs in the fragments of a version.
var (
	mp4Codecs = []string{"h264", "hevc", "av1", "vp9", "aac", "mp3", "ac3", "eac3", "opus", "flac"}
	tsCodecs  = []string{"h264", "hevc", "aac", "mp3", "ac3", "eac3"}
)

// tsAAC matches the kinds of AAC that MPEG-TS can have, which excludes xHE-AAC, or an unknown kind.
var tsAAC = regexp.MustCompile(`^(mp4a\.40\.([1-5]|29))?$`)

func (c Client) takesTS() bool { return c.can("ts-segments") }

// takesInFragments reports whether the client's fragments may have a track, provided that it can decode the track.
func (c Client) takesInFragments(t facts.Track) bool {
	switch {
	case c.can("hls-codecs") && !c.can("hls-"+t.Codec):
		return false
	case c.takesTS(): // these fragments cannot say that a picture has Dolby Vision or must be turned
		return slices.Contains(tsCodecs, t.Codec) && t.HDR != facts.DolbyVision && (t.Codec != "aac" || tsAAC.MatchString(t.CodecString)) && t.Rotation == 0
	}
	return slices.Contains(mp4Codecs, t.Codec)
}

// maxHeight returns the Height of the largest quality that the client decodes.
func (c Client) maxHeight() int {
	for _, q := range Qualities {
		if c.can(fmt.Sprintf("max-%d", q.Height)) {
			return q.Height
		}
	}
	return Qualities[0].Height
}

// convertedSound returns the best sound that a converter can make of a track for the client.
func (c Client) convertedSound(t facts.Track) Sound {
	switch {
	case t.Channels <= 2 || !c.can("surround"):
		return Stereo
	case c.can("ac3") && c.takesInFragments(facts.Track{Codec: "ac3"}):
		return Dolby
	}
	return Surround
}

// heightClass returns the Height of the smallest quality that holds a picture, or else of the largest one. A film
// of 1920 × 800 has the class 1080.
func heightClass(t facts.Track) int {
	const padding = 16 // some films store 1088 lines for 1080
	long, short := max(t.Width, t.Height)-padding, min(t.Width, t.Height)-padding
	for _, q := range slices.Backward(Qualities) {
		if short <= q.Height && long <= q.Height*16/9 {
			return q.Height
		}
	}
	return Qualities[0].Height
}

// displayNames has the containers and codecs whose usual name is not their word in capitals.
var displayNames = map[string]string{
	"ts": "MPEG-TS", "ps": "MPEG", "asf": "Windows Media", "ogg": "Ogg", "webm": "WebM",
	"h264": "H.264", "h263": "H.263", "mpeg4": "MPEG-4", "mpeg2": "MPEG-2", "mpeg1": "MPEG-1", "vc1": "VC-1", "prores": "ProRes", "theora": "Theora",
	"ac3": "Dolby Digital", "eac3": "Dolby Digital Plus", "truehd": "Dolby TrueHD", "opus": "Opus", "vorbis": "Vorbis",
}

func displayName(word string) string {
	return cmp.Or(displayNames[word], strings.ToUpper(word), "such")
}
