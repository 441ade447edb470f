package jellyfin

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/media/playback"
)

// deviceProfile says what a device plays. nil is a device that plays everything.
type deviceProfile struct {
	MaxStreamingBitrate value
	DirectPlayProfiles  []formats
	TranscodingProfiles []formats
	CodecProfiles       []codecProfile
	SubtitleProfiles    []struct{ Format, Method value }
}

// formats lists containers and codecs that a device plays together.
type formats struct{ Type, Protocol, Container, VideoCodec, AudioCodec, MaxAudioChannels value }

// codecProfile has the limits of a decoder.
type codecProfile struct {
	Type, Codec, Container      value
	Conditions, ApplyConditions []profileCondition
}

type profileCondition struct{ Condition, Property, Value value }

// value is a text, a number or a list in a profile, in lower case. Apps send the same field in different JSON types.
type value string

func (v *value) UnmarshalJSON(b []byte) error {
	text := string(b)
	_ = json.Unmarshal(b, &text) // it changes text only for a string
	if string(b) != "null" {
		*v = value(strings.ToLower(text))
	}
	return nil
}

// allows reports whether a list with commas allows a container or a codec. An empty list allows all, and a list that
// begins with a minus allows all others.
func (v value) allows(word string) bool {
	list, negated := strings.CutPrefix(string(v), "-")
	names := namesOf(word)
	return list == "" || negated != slices.ContainsFunc(strings.Split(list, ","), func(w string) bool { return slices.Contains(names, strings.TrimSpace(w)) })
}

// number returns 0 if the value is none.
func (v value) number() float64 {
	n, _ := strconv.ParseFloat(string(v), 64)
	return n
}

func parseProfile(text string) (p *deviceProfile, err error) {
	if text != "" && json.Unmarshal([]byte(text), &p) != nil {
		return nil, badRequest("The DeviceProfile is not valid.")
	}
	return p, nil
}

// properties returns what conditions can ask about a track. Facts lack the profile of a codec, so it is the usual
// one for the track's bit depth.
func properties(t facts.Track) map[value]string {
	known := map[value]string{"videorangetype": strings.ToLower(rangeTypes[t.HDR]), "isinterlaced": strconv.FormatBool(t.Interlaced)}
	numbers := map[value]float64{
		"width":          float64(t.Width),
		"height":         float64(t.Height),
		"videobitdepth":  float64(t.BitDepth),
		"videoframerate": t.FrameRate,
		"audiochannels":  float64(t.Channels),
	}
	for name, n := range numbers {
		if n > 0 {
			known[name] = fmt.Sprintf("%.2f", n)
		}
	}
	if profiles, ok := map[string][2]string{"h264": {"high", "high 10"}, "hevc": {"main", "main 10"}, "vp9": {"profile 0", "profile 2"}}[t.Codec]; ok {
		known["videoprofile"] = profiles[min(max(t.BitDepth-8, 0), 1)]
	}
	return known
}

// holds is true for a property that is unknown, except that no track has the profile "none". Android TV excludes
// codecs in this way.
func (c profileCondition) holds(known map[value]string) bool {
	have, ok := known[c.Property]
	if !ok {
		return c.Condition != "equals" || c.Value != "none"
	}
	n := value(have).number()
	listed := slices.ContainsFunc(strings.Split(string(c.Value), "|"), func(w string) bool { return w == have || n > 0 && value(w).number() == n })
	switch c.Condition {
	case "equals", "equalsany":
		return listed
	case "notequals":
		return !listed
	case "lessthanequal":
		return n <= c.Value.number()
	case "greaterthanequal":
		return n >= c.Value.number()
	}
	return true
}

// decodes reports whether a track in a container is within the limits of the device. kind is video or videoaudio.
func (p *deviceProfile) decodes(kind value, container string, t facts.Track) bool {
	known := properties(t)
	fails := func(c profileCondition) bool { return !c.holds(known) }
	return !slices.ContainsFunc(p.CodecProfiles, func(c codecProfile) bool {
		return c.Type == kind && c.Codec.allows(t.Codec) && c.Container.allows(container) &&
			!slices.ContainsFunc(c.ApplyConditions, fails) && slices.ContainsFunc(c.Conditions, fails)
	})
}

// hlsFormats returns what the device accepts in HLS, or false.
func (p *deviceProfile) hlsFormats() (formats, bool) {
	i := slices.IndexFunc(p.TranscodingProfiles, func(f formats) bool { return f.Type == "video" && f.Protocol == "hls" })
	if i < 0 {
		return formats{}, false
	}
	return p.TranscodingProfiles[i], true
}

// client translates the profile for the planner. A profile names combinations and a playback.Client single things,
// so the result is right only for this film with these tracks. audio is zero if the film has no sound.
func (p *deviceProfile) client(container string, video, audio facts.Track) (c playback.Client) {
	add := func(holds bool, words ...string) {
		if holds {
			c = append(c, words...)
		}
	}
	direct := slices.DeleteFunc(slices.Clone(p.DirectPlayProfiles), func(f formats) bool {
		return cmp.Or(f.Type, "video") != "video" || !f.Container.allows(container) || !f.VideoCodec.allows(video.Codec)
	})
	hls, hasHLS := p.hlsFormats()
	shows, hears := p.decodes("video", container, video), p.decodes("videoaudio", container, audio)
	channels := cmp.Or(hls.MaxAudioChannels.number(), 8)
	copiesSound := hasHLS && hears && hls.AudioCodec.allows(audio.Codec) && float64(audio.Channels) <= channels

	add(true, "tracks", "hls-codecs")
	add(len(direct) > 0, container)
	add(shows, video.Codec, fmt.Sprintf("%s-%d", video.Codec, video.BitDepth), "hdr", "dolby-vision")
	add(hears && slices.ContainsFunc(direct, func(f formats) bool { return f.AudioCodec.allows(audio.Codec) }) || len(direct) == 0 && copiesSound, audio.Codec)
	add(hasHLS, "stream") // with the word hls, the planner would expect the app to fetch picture subtitles by itself
	add(hasHLS && hls.Container.allows("ts"), "ts-segments")
	add(hasHLS && hls.VideoCodec.allows(video.Codec), "hls-"+video.Codec)
	add(copiesSound, "hls-"+audio.Codec)
	playsSurround := func(codec string) bool {
		track := facts.Track{Codec: codec, Channels: 6}
		return channels >= 6 && p.decodes("videoaudio", container, track) && hls.AudioCodec.allows(codec)
	}
	add(playsSurround("aac"), "surround")
	add(playsSurround("ac3") && audio.Codec != "ac3", "surround", "ac3", "hls-ac3")
	for _, codec := range []string{"srt", "ass", "webvtt", "mov_text", "pgs", "vobsub", "dvbsub"} {
		add(p.embeds(codec), codec)
	}
	return c
}

// limit returns the converters with the largest picture that both they and the device's H.264 decoder manage.
func (p *deviceProfile) limit(c playback.Converters) playback.Converters {
	for _, q := range playback.Qualities {
		if q.Height <= cmp.Or(c.MaxHeight, 1080) && p.decodes("video", "ts", facts.Track{Codec: "h264", Width: q.Height * 16 / 9, Height: q.Height}) {
			c.MaxHeight = q.Height
			break
		}
	}
	return c
}

func (p *deviceProfile) takesSubtitles(codec string, method value) bool {
	return slices.ContainsFunc(p.SubtitleProfiles, func(s struct{ Format, Method value }) bool { return s.Method == method && s.Format.allows(codec) })
}

// embeds reports whether the device shows such subtitles from inside a file.
func (p *deviceProfile) embeds(codec string) bool {
	return p == nil || p.takesSubtitles(codec, "embed")
}

// subtitleFormat returns the extension with which the device gets subtitles as a file.
func (p *deviceProfile) subtitleFormat() string {
	if p != nil && !p.takesSubtitles("webvtt", "external") && p.takesSubtitles("srt", "external") {
		return "srt"
	}
	return "vtt"
}
