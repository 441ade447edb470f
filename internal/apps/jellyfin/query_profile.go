package jellyfin

import (
	"strconv"
	"strings"

	"github.com/teleplay/teleplay/internal/apps/jellyfin/device"
)

// queryLimits has the parameters that limit a converted film, with the property of each.
var queryLimits = [][2]string{
	{"maxwidth", "width"}, {"maxheight", "height"}, {"width", "width"}, {"height", "height"},
	{"maxframerate", "videoframerate"}, {"videobitrate", "videobitrate"}, {"maxvideobitdepth", "videobitdepth"}, {"maxrefframes", "refframes"},
	{"transcodingmaxaudiochannels", "audiochannels"}, {"audiochannels", "audiochannels"}, {"audiobitrate", "audiobitrate"},
}

// profileOfQuery returns the profile of an app that builds the address of a converted film itself. It plays no file
// directly. container is that of the fragments.
func profileOfQuery(q *request, container string) *device.Profile {
	list := func(name, separator string) device.Value { return device.Value(strings.Join(q.words(name), separator)) }
	atMost := func(to *[]device.Condition, name, property string) {
		if n := device.Value(q.text(name)).Number(); n > 0 {
			limit := device.Value(strconv.FormatFloat(n, 'f', -1, 64))
			*to = append(*to, device.Condition{Condition: "lessthanequal", Property: device.Value(property), Value: limit, IsRequired: "false"})
		}
	}
	f := device.Formats{Type: "video", Protocol: "hls", Container: device.Value(container)}
	f.VideoCodec, f.AudioCodec = list("videocodec", ","), list("audiocodec", ",")
	for _, limit := range queryLimits {
		atMost(&f.Conditions, limit[0], limit[1])
	}
	p := &device.Profile{TranscodingProfiles: []device.Formats{f}}
	for _, codec := range []string{"h264", "hevc", "av1", "vp9"} {
		l := device.Limits{Type: "video", Codec: device.Value(codec)}
		atMost(&l.Conditions, codec+"-level", "videolevel")
		atMost(&l.Conditions, codec+"-videobitdepth", "videobitdepth")
		if ranges := list(codec+"-rangetype", "|"); ranges != "" {
			l.Conditions = append(l.Conditions, device.Condition{Condition: "equalsany", Property: "videorangetype", Value: ranges})
		}
		p.CodecProfiles = append(p.CodecProfiles, l)
	}
	return p
}
