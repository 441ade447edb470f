// Package facts says what a film contains: its container, tracks, chapters and keyframes. It reads MP4 and
// Matroska itself, from the head and the index only, and takes the answer of ffprobe for other containers.
//
// Film time is in seconds, and 0 where a player shows 0.
package facts

// Facts describe a film. The catalog stores them as JSON, so the names in the tags must stay.
type Facts struct {
	// Container is mp4 (also QuickTime and 3GP), mkv, webm, ts (also M2TS), avi, ps, asf, flv, ogg, or
	// ffprobe's name of another format. It is empty if the file is no film that the reader knows.
	Container string  `json:"container,omitempty"`
	Duration  float64 `json:"duration,omitempty"` // the film time of its end; 0 = unknown
	Start     float64 `json:"start,omitempty"`    // the file's own clock at film time 0, in seconds
	Bitrate   int64   `json:"bitrate,omitempty"`  // the average of the whole file, in bits a second; 0 = unknown
	Indexed   bool    `json:"indexed,omitempty"`  // whether Keyframes finds the keyframes
	// Fragmented is true for an MP4 film whose beginning does not list its moofs. Players visit all of them before they start.
	Fragmented bool `json:"fragmented,omitempty"`
	// Incomplete is true for stored facts that may lack Fragmented or the Purpose of a track.
	Incomplete bool `json:"-"`
	// Streams is the number of all tracks, also of data and covers; 0 in Outdated facts. The files that are attached
	// to a Matroska film do not count: they follow all tracks, and each would cost a download.
	Streams int `json:"streams,omitempty"`

	// The number of a track is its index in its list, and equals n in ffmpeg's 0:V:n, 0:a:n and 0:s:n.
	Video     []Track `json:"video,omitempty"` // without cover art
	Audio     []Track `json:"audio,omitempty"`
	Subtitles []Track `json:"subtitles,omitempty"`

	Chapters []Chapter `json:"chapters,omitempty"` // sorted by their start

	// Tags are the names and values that ffprobe has found in a file without a picture. They are not cleaned.
	Tags map[string]string `json:"-"`
}

// Outdated reports whether an earlier release has read the facts. Their tracks then lack Position and the fields after it.
func (f Facts) Outdated() bool {
	return f.Streams == 0 && len(f.Video)+len(f.Audio)+len(f.Subtitles) > 0
}

// Track is the picture, a sound or a subtitle track of a film. What is unknown is zero.
type Track struct {
	// Codec is one of these, or else another name that the film or ffprobe has for it:
	//
	//	video      h264 hevc av1 vp9 vp8 mpeg4 mpeg2 mpeg1 vc1 h263 mjpeg prores theora
	//	audio      aac mp3 mp2 opus vorbis flac ac3 eac3 dts truehd pcm alac
	//	subtitles  srt ass mov_text webvtt pgs vobsub dvbsub
	Codec       string  `json:"codec"`
	CodecString string  `json:"codec_string,omitempty"` // as in RFC 6381, such as "avc1.640028"
	Language    string  `json:"language,omitempty"`     // as the film has it, such as "ger" or "pt-BR"; see subtitle.Language
	Title       string  `json:"title,omitempty"`
	Default     bool    `json:"default,omitempty"`
	Forced      bool    `json:"forced,omitempty"`
	Purpose     Purpose `json:"purpose,omitempty"` // by its flags only; see playback.PurposeOf

	// File is the id of the file beside the film that has this track, and Number its number there; 0 = it is in the film.
	File   int32 `json:"-"`
	Number int   `json:"-"`
	// NoDecoder is true for sound of which ffprobe has said that it cannot decode it. An upgrade can change that, so it is not stored.
	NoDecoder bool `json:"-"`

	Channels   int `json:"channels,omitempty"`
	SampleRate int `json:"sample_rate,omitempty"` // in Hz

	Start       float64 `json:"start,omitempty"` // the film time of its first picture
	Width       int     `json:"width,omitempty"` // in stored pixels, before PixelAspect and Rotation
	Height      int     `json:"height,omitempty"`
	BitDepth    int     `json:"bit_depth,omitempty"`    // of the picture
	Chroma      string  `json:"chroma,omitempty"`       // 420, 422, 444, or another such as 400 or 411
	Rotation    int     `json:"rotation,omitempty"`     // a player turns the picture clockwise by 0, 90, 180 or 270 degrees
	FrameRate   float64 `json:"frame_rate,omitempty"`   // the average, in frames a second
	PixelAspect float64 `json:"pixel_aspect,omitempty"` // the width of a shown pixel divided by its height; 1 = square
	Interlaced  bool    `json:"interlaced,omitempty"`
	HDR         string  `json:"hdr,omitempty"` // HDR10, HLG or DolbyVision

	Position int    `json:"position,omitempty"` // among the Streams of its file, from 0: ffprobe's index
	Tag      string `json:"tag,omitempty"`      // the container's four letters for the picture's codec, such as hvc1 or hev1
	// Profile is ffprobe's name, such as "Constrained Baseline", "High", "Main 10", "Profile 0", "LC", "HE-AAC" or "HE-AACv2".
	Profile string `json:"profile,omitempty"`
	// Level is ffprobe's number. Level 4.1 is 41 in H.264, 123 in HEVC and 9 in AV1, whose lowest level is 0.
	Level      int    `json:"level,omitempty"`
	RefFrames  int    `json:"ref_frames,omitempty"`  // how many pictures a decoder of H.264 must keep
	Bitrate    int64  `json:"bitrate,omitempty"`     // the average, in bits a second, if the file states it
	SampleBits int    `json:"sample_bits,omitempty"` // of lossless sound
	PCM        string `json:"pcm,omitempty"`         // ffprobe's exact name if Codec is pcm, such as pcm_s16le or pcm_bluray
	// DolbyProfile is the profile of Dolby Vision, such as 5, 7 or 8; 0 = it has none. DolbyBase says what other
	// players show: 0 = wrong colours, 1 and 6 = HDR10, 2 = no HDR, 4 = HLG.
	DolbyProfile int `json:"dolby_profile,omitempty"`
	DolbyBase    int `json:"dolby_base,omitempty"`
}

// Purpose says what a track is for; "" = it is an ordinary one.
type Purpose string

const (
	Commentary Purpose = "commentary"
	Narration  Purpose = "narration" // it describes the picture for blind people
	Deaf       Purpose = "deaf"      // for people who hear badly or not at all
)

// flaggedAs returns the purpose of a track with these flags. Broadcasts mark a narration as a commentary too.
func flaggedAs(narration, commentary, deaf bool) Purpose {
	switch {
	case narration:
		return Narration
	case commentary:
		return Commentary
	case deaf:
		return Deaf
	}
	return ""
}

// The values of Track.HDR. Dolby Vision that other players show as HDR10, HLG or without HDR counts as that.
const (
	HDR10       = "hdr10"
	HLG         = "hlg"
	DolbyVision = "dolby-vision"
)

// Chapter is a named part of a film.
type Chapter struct {
	Start float64 `json:"start"` // in film time
	Title string  `json:"title,omitempty"`
}

// Keyframe is a picture of the first video track at which decoding can begin.
type Keyframe struct {
	Time   float64 // the film time at which it is shown
	Offset int64   // where it is in the file, or where its cluster or moof begins
}
