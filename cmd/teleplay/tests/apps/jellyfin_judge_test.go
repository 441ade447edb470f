package apps_test

import (
	"cmp"
	"encoding/json"
	"fmt"
	"math"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
)

// This file judges a film by a device's profile. It knows only what ffprobe says, and shares no code with the server.

type judgedFilm struct {
	path   string
	Format struct {
		Names   string `json:"format_name"`
		Bitrate string `json:"bit_rate"`
	}
	Streams []judgedTrack
}

// judgedTrack has ffprobe's fields of a stream.
type judgedTrack map[string]any

// text returns "" for a missing field.
func (t judgedTrack) text(field string) string { return fmt.Sprint(cmp.Or(t[field], "")) }

// ratioOf reads "3", "4:3" or "30000/1001".
func ratioOf(text string) float64 {
	above, below := 0.0, 1.0
	_, _ = fmt.Sscanf(strings.Replace(text, ":", "/", 1), "%f/%f", &above, &below)
	return above / below
}

// probeForJudge decodes the whole film, because ffprobe knows the reference frames only then.
func probeForJudge(t *testing.T, path string) *judgedFilm {
	film := &judgedFilm{path: path}
	out := runClient(t, "", "", "ffprobe", "-v", "error", "-count_frames", "-show_format", "-show_streams", "-of", "json", path)
	if err := json.Unmarshal(out, film); err != nil {
		t.Fatal(err)
	}
	return film
}

func (f *judgedFilm) tracks(kind string) []judgedTrack {
	return slices.DeleteFunc(slices.Clone(f.Streams), func(t judgedTrack) bool { return t["codec_type"] != kind })
}

// containers returns the names under which a profile may list the film. Jellyfin also takes MP4 and MOV for one.
func (f *judgedFilm) containers() []string {
	names := cmp.Or(map[string]string{"mov,mp4,m4a,3gp,3g2,mj2": "mov,mp4", "matroska,webm": "mkv", "mpegts": "ts,mpegts"}[f.Format.Names], f.Format.Names)
	return append(strings.Split(names, ","), strings.TrimPrefix(filepath.Ext(f.path), "."))
}

func (f *judgedFilm) properties(t judgedTrack) map[string]string {
	if t["codec_type"] == "audio" {
		secondary := t["index"] != f.tracks("audio")[0]["index"]
		return map[string]string{"AudioChannels": t.text("channels"), "AudioProfile": t.text("profile"), "IsSecondaryAudio": strconv.FormatBool(secondary)}
	}
	return map[string]string{
		"Width": t.text("width"), "Height": t.text("height"), "RefFrames": t.text("refs"), "VideoBitDepth": t.text("bits_per_raw_sample"),
		"VideoProfile": t.text("profile"), "VideoLevel": t.text("level"), "VideoCodecTag": t.text("codec_tag_string"),
		"VideoFramerate": t.text("r_frame_rate"),
		"VideoBitrate":   cmp.Or(t.text("bit_rate"), f.Format.Bitrate),
		"VideoRangeType": cmp.Or(map[string]string{"smpte2084": "HDR10", "arib-std-b67": "HLG"}[t.text("color_transfer")], "SDR"),
		"IsAnamorphic":   strconv.FormatBool(math.Abs(cmp.Or(ratioOf(t.text("sample_aspect_ratio")), 1)-1) > 0.01),
		"IsInterlaced":   strconv.FormatBool(slices.Contains([]string{"tt", "bb", "tb", "bt"}, t.text("field_order"))),
	}
}

// unmet describes the first condition that does not hold, or returns "".
func unmet(conditions []profileCondition, properties map[string]string) string {
	for _, c := range conditions {
		have, known := properties[c.Property]
		if !known {
			panic("the judge does not know the property " + c.Property)
		}
		listed := listsAny(strings.ReplaceAll(c.Value, "|", ","), have)
		holds := map[string]bool{
			"Equals": listed, "EqualsAny": listed, "NotEquals": !listed,
			"LessThanEqual": ratioOf(have) <= ratioOf(c.Value), "GreaterThanEqual": ratioOf(have) >= ratioOf(c.Value),
		}[c.Condition]
		if (have == "" && c.IsRequired) || (have != "" && !holds) {
			return fmt.Sprintf("%s is %q", c.Property, have)
		}
	}
	return ""
}

// listsAny reports whether a list with commas is empty, or has one of the names.
func listsAny(list string, names ...string) bool {
	return list == "" || slices.ContainsFunc(names, func(name string) bool {
		return strings.Contains(strings.ToLower(","+list+","), strings.ToLower(","+name+","))
	})
}

// objection says why the device cannot play a film with its sound n in any of the formats, or returns "".
func (p deviceProfile) objection(formats []profileEntry, f *judgedFilm, n int) string {
	picture, sound := f.tracks("video")[0], judgedTrack(nil)
	if sounds := f.tracks("audio"); len(sounds) > 0 {
		sound = sounds[n]
	}
	codecs := []string{sound.text("codec_name")}
	if codecs[0] == "pcm_s16le" || codecs[0] == "pcm_s24le" {
		codecs = append(codecs, "lpcm") // Roku's name
	}
	if !slices.ContainsFunc(formats, func(e profileEntry) bool {
		hears := listsAny(e.AudioCodec, codecs...) && ratioOf(sound.text("channels")) <= ratioOf(cmp.Or(e.MaxAudioChannels, "99"))
		return listsAny(e.Container, f.containers()...) && listsAny(e.VideoCodec, picture.text("codec_name")) && (sound == nil || hears) &&
			unmet(e.Conditions, f.properties(picture)) == ""
	}) {
		return fmt.Sprintf("no format has %s, %s and %s in %s channels",
			f.Format.Names, picture["codec_name"], sound.text("codec_name"), sound.text("channels"))
	}
	for _, e := range p.CodecProfiles {
		track := map[string]judgedTrack{"Video": picture, "VideoAudio": sound}[e.Type]
		if track == nil || !listsAny(e.Codec, track.text("codec_name")) || unmet(e.ApplyConditions, f.properties(track)) != "" {
			continue
		}
		if why := unmet(e.Conditions, f.properties(track)); why != "" {
			return why
		}
	}
	return ""
}
