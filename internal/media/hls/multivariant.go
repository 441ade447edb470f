package hls

import (
	"cmp"
	"fmt"
	"regexp"
	"strings"

	"github.com/teleplay/teleplay/internal/media/facts"
)

const (
	// TimeOffset is the time inside the fragments at film time 0, in seconds. Subtitles in a playlist must name it.
	TimeOffset = timeOffset
	// LongestFilm is the greatest length of a playlist, in seconds.
	LongestFilm = longestFilm
)

// Rendition is a playlist of subtitles in WebVTT.
type Rendition struct {
	Name, Language string // Language is a tag such as "de", or empty
	URI            string
	Chosen         bool
}

// unquotable matches what a quoted attribute cannot have. ffmpeg takes a backslash for an escape.
var unquotable = regexp.MustCompile(`["\\\p{Cc}]+`)

func quoted(s string) string {
	return `"` + strings.TrimSpace(unquotable.ReplaceAllString(s, " ")) + `"`
}

// Multivariant returns the playlist that joins subtitles to the playlist of one version (RFC 8216, section 4.3.4). The
// facts come from Delivered. No rendition is marked as forced, because Apple's players do not offer those.
func Multivariant(f facts.Facts, uri string, subtitles []Rendition) []byte {
	out, taken := []byte("#EXTM3U\n"), map[string]bool{}
	for _, r := range subtitles {
		name := quoted(r.Name)
		for n := 2; taken[name]; n++ {
			name = quoted(fmt.Sprint(r.Name, " ", n))
		}
		taken[name] = true
		out = fmt.Appendf(out, `#EXT-X-MEDIA:TYPE=SUBTITLES,GROUP-ID="text",NAME=%s`, name)
		if r.Language != "" {
			out = fmt.Appendf(out, ",LANGUAGE=%s", quoted(r.Language))
		}
		if r.Chosen {
			out = append(out, ",DEFAULT=YES,AUTOSELECT=YES"...)
		}
		out = fmt.Appendf(out, ",URI=%s\n", quoted(r.URI))
	}
	picture := f.Video[0]
	out = fmt.Appendf(out, "#EXT-X-STREAM-INF:BANDWIDTH=%d", 2*max(f.Bitrate, StereoBitrate)) // the peak is unknown
	if codecs := codecsOf(f); codecs != "" {
		out = fmt.Appendf(out, ",CODECS=%s", quoted(codecs))
	}
	if picture.Width > 0 && picture.Height > 0 {
		out = fmt.Appendf(out, ",RESOLUTION=%dx%d", picture.Width, picture.Height)
	}
	if picture.FrameRate > 0 {
		out = fmt.Appendf(out, ",FRAME-RATE=%.3f", picture.FrameRate)
	}
	switch picture.HDR {
	case facts.HLG:
		out = append(out, ",VIDEO-RANGE=HLG"...)
	case facts.HDR10, facts.DolbyVision:
		out = append(out, ",VIDEO-RANGE=PQ"...)
	}
	if len(subtitles) > 0 {
		out = append(out, `,SUBTITLES="text"`...)
	}
	return fmt.Appendf(out, "\n%s\n", uri)
}

// codecsOf returns "" unless it knows all codecs: a player finds them by itself, but refuses a wrong list.
func codecsOf(f facts.Facts) (list string) {
	switch t := f.Video[0]; {
	case t.HDR == facts.DolbyVision:
		return ""
	case t.CodecString != "":
		list = strings.Replace(t.CodecString, "hev1", "hvc1", 1)
	case t.Codec == "h264" && t.Profile == "High" && t.Level > 0:
		list = fmt.Sprintf("avc1.6400%02x", t.Level)
	default:
		return ""
	}
	for _, t := range f.Audio {
		sound, known := map[string]string{"aac": cmp.Or(t.CodecString, "mp4a.40.2"), "ac3": "ac-3", "eac3": "ec-3"}[t.Codec]
		if !known {
			return ""
		}
		list += "," + sound
	}
	return list
}
