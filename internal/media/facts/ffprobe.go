package facts

import (
	"cmp"
	"encoding/json"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
)

// FFprobeArgs are the arguments of ffprobe, without those for its input, whose output FromFFprobe reads.
var FFprobeArgs = []string{"-print_format", "json", "-show_format", "-show_streams", "-show_chapters"}

// ffprobeNames has our names of containers and codecs where ffprobe has others.
var ffprobeNames = map[string]string{
	"mov,mp4,m4a,3gp,3g2,mj2": "mp4", "matroska,webm": "mkv", "mpegts": "ts", "mpeg": "ps", "mpeg2video": "mpeg2", "mpeg1video": "mpeg1",
	"subrip": "srt", "text": "srt", "ssa": "ass", "hdmv_pgs_subtitle": "pgs", "dvd_subtitle": "vobsub", "dvb_subtitle": "dvbsub",
}

// number is a number or a ratio that ffprobe writes as text, such as "1.5", "30000/1001" or "4:3". Any
// other text is 0.
type number string

func (n number) value() float64 {
	above, below, isRatio := strings.Cut(strings.Replace(string(n), ":", "/", 1), "/")
	x, _ := strconv.ParseFloat(above, 64)
	if isRatio {
		y, _ := strconv.ParseFloat(below, 64)
		x /= y
	}
	if math.Abs(x) < 1e12 { // also false for NaN
		return x
	}
	return 0
}

type ffprobeStream struct {
	Type          string `json:"codec_type"`
	Codec         string `json:"codec_name"`
	Start         number `json:"start_time"`
	Width, Height int
	Channels      int
	SampleRate    number `json:"sample_rate"`
	SampleFormat  string `json:"sample_fmt"` // only a decoder knows it
	PixelAspect   number `json:"sample_aspect_ratio"`
	AverageRate   number `json:"avg_frame_rate"`
	BaseRate      number `json:"r_frame_rate"`
	PixelFormat   string `json:"pix_fmt"`
	FieldOrder    string `json:"field_order"`
	Transfer      string `json:"color_transfer"`
	Tag           string `json:"codec_tag_string"`
	Profile       string
	Level, Refs   int
	Bitrate       number `json:"bit_rate"`
	CodedBits     int    `json:"bits_per_sample"`
	RawBits       number `json:"bits_per_raw_sample"`
	Tags          struct {
		Language, Title string
		BPS             number // the bit rate, as mkvmerge notes it
		OldBPS          number `json:"BPS-eng"`
	}
	Disposition struct {
		Default, Forced, Comment, Descriptions int
		Blind                                  int `json:"visual_impaired"`
		Deaf                                   int `json:"hearing_impaired"`
		Cover                                  int `json:"attached_pic"`
	}
	SideData []struct {
		Rotation      float64 // counterclockwise
		Profile       int     `json:"dv_profile"`
		Compatibility int     `json:"dv_bl_signal_compatibility_id"`
	} `json:"side_data_list"`
}

// FromFFprobe returns the facts in the output of ffprobe with FFprobeArgs.
func FromFFprobe(output []byte) (Facts, error) {
	var answer struct {
		Format struct {
			Name           string `json:"format_name"`
			Start          number `json:"start_time"`
			Duration, Size number
			Tags           map[string]string
		}
		Streams  []ffprobeStream
		Chapters []struct {
			Start number `json:"start_time"`
			Tags  struct{ Title string }
		}
	}
	if err := json.Unmarshal(output, &answer); err != nil {
		return Facts{}, fmt.Errorf("read the output of ffprobe: %w", err)
	}
	format := answer.Format
	f := Facts{Container: cmp.Or(ffprobeNames[format.Name], format.Name), Start: format.Start.value(), Duration: format.Duration.value()}
	if (f.Container == "mkv" || f.Container == "flv") && f.Start >= lateStart && f.Duration > f.Start {
		f.Duration -= f.Start // ffprobe gives the time of their end
	}
	for i, s := range answer.Streams {
		if f.Container == "mkv" && (s.Type == "attachment" || s.Disposition.Cover != 0) {
			continue
		}
		t := s.track()
		t.Position, f.Streams = i, i+1
		switch {
		case s.Type == "video" && s.Disposition.Cover == 0:
			if s.Start != "" {
				t.Start = s.Start.value() - f.Start
			}
			f.Video = append(f.Video, s.picture(t))
		case s.Type == "audio":
			t.Channels, t.SampleRate = s.Channels, int(s.SampleRate.value())
			t.SampleBits = cmp.Or(int(s.RawBits.value()), s.CodedBits)
			t.NoDecoder = s.SampleFormat == ""
			f.Audio = append(f.Audio, t)
		case s.Type == "subtitle":
			f.Subtitles = append(f.Subtitles, t)
		}
	}
	if len(f.Video) == 0 && len(f.Audio) > 0 {
		f.Tags = format.Tags
	}
	for _, c := range answer.Chapters {
		f.Chapters = append(f.Chapters, Chapter{c.Start.value() - f.Start, c.Tags.Title})
	}
	return f.cleaned(int64(format.Size.value())), nil
}

func (s ffprobeStream) track() Track {
	t := Track{
		Codec:    cmp.Or(ffprobeNames[s.Codec], s.Codec),
		Language: s.Tags.Language,
		Title:    s.Tags.Title,
		Default:  s.Disposition.Default != 0,
		Forced:   s.Disposition.Forced != 0,
		Purpose:  flaggedAs(s.Disposition.Blind+s.Disposition.Descriptions != 0, s.Disposition.Comment != 0, s.Disposition.Deaf != 0),
	}
	if s.Type != "subtitle" {
		t.Profile, t.Bitrate = s.Profile, int64(cmp.Or(s.Bitrate, s.Tags.BPS, s.Tags.OldBPS).value())
	}
	if strings.HasPrefix(t.Codec, "pcm_") {
		t.Codec, t.PCM = "pcm", t.Codec
	}
	return t
}

func (s ffprobeStream) picture(t Track) Track {
	t.Width, t.Height, t.PixelAspect = s.Width, s.Height, s.PixelAspect.value()
	t.FrameRate = cmp.Or(s.AverageRate.value(), s.BaseRate.value())
	if t.FrameRate > 1000 { // for DV, ffprobe 9 gives the rate of its clock as the average
		t.FrameRate = s.BaseRate.value()
	}
	t.Level = s.Level
	if !strings.Contains(s.Tag, "[") { // ffprobe writes other bytes than letters like [27]
		t.Tag = s.Tag
	}
	if t.Codec == "h264" && s.Refs > 1 { // it also says 1 if it has decoded no picture
		t.RefFrames = s.Refs
	}
	t.Interlaced = slices.Contains([]string{"tt", "bb", "tb", "bt"}, s.FieldOrder)
	t.HDR = map[string]string{"smpte2084": HDR10, "arib-std-b67": HLG}[s.Transfer]
	if s.PixelFormat != "" { // such as yuv420p, yuvj422p, yuv420p10le, gray or gbrp12le
		t.BitDepth, t.Chroma = 8, "444"
		name := strings.TrimSuffix(strings.TrimSuffix(s.PixelFormat, "le"), "be")
		if _, bits, found := strings.Cut(strings.Replace(name, "gray", "p", 1), "p"); found {
			n, _ := strconv.Atoi(bits)
			t.BitDepth = max(8, n)
		}
		if strings.HasPrefix(name, "gray") {
			t.Chroma = "400"
		} else if i := strings.IndexByte(name, '4'); strings.Contains(name, "yu") && i > 0 && i+3 <= len(name) {
			t.Chroma = name[i : i+3]
		}
	}
	for _, d := range s.SideData {
		if d.Rotation != 0 {
			t.Rotation = quarterTurns(-d.Rotation)
		}
		t.addDolbyVision(d.Profile, d.Compatibility)
	}
	return t
}

// quarterTurns rounds an angle in degrees to 0, 90, 180 or 270.
func quarterTurns(degrees float64) int {
	return int(math.Round(degrees/90)) & 3 * 90
}
