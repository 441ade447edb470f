package ffmpeg

import (
	"fmt"
	"strings"
)

const software = "libx264"

// Abilities says what ffmpeg can do on one machine.
type Abilities struct {
	Version string  `json:"version"`
	Encoder string  `json:"encoder"`          // the H.264 encoder, like libx264 or h264_vaapi; "" = pictures cannot be converted
	Device  string  `json:"device,omitempty"` // the graphics card of h264_vaapi
	ToneMap bool    `json:"tone_map"`         // ffmpeg has the filters in ToneMapFilter
	Speed   float64 `json:"speed"`            // seconds of 1080p at 25 frames a second that it encodes in a second, by the trial; 0 = not measured yet
	MP3     bool    `json:"-"`                // ffmpeg has libmp3lame
	// ProcessorSpeed is the Speed of libx264. The processor decodes and filters even if a graphics card encodes.
	ProcessorSpeed float64 `json:"-"`
	Threads        int     `json:"-"` // see threads
	// CardProblem says why the machine's graphics card has failed the trial; "" = it has none, or Encoder uses one.
	CardProblem string `json:"-"`
	// OnlyUnconfined is an encoder that is not used, because it passes the trial only outside the sandbox; "" = there is none.
	OnlyUnconfined string `json:"-"`
}

// Pictures returns how many pictures the machine converts at once if the operator has set no limit. Each gets
// twice the speed that the encoder needs, because the trial does not decode. Graphics cards allow few sessions.
func (a Abilities) Pictures() int {
	if a.Encoder == "" {
		return 0
	}
	return min(max(int(a.Speed/2), 1), 4)
}

// ToneMapFilter returns the filters that map a picture from HDR to SDR. hdr is "hlg" or another kind, which then has the
// transfer function PQ. The filters name the colours of the input, because zscale fails on a frame that names none.
func ToneMapFilter(hdr string) string {
	transfer := "smpte2084"
	if hdr == "hlg" {
		transfer = "arib-std-b67"
	}
	return "setparams=color_primaries=bt2020:color_trc=" + transfer + ":colorspace=bt2020nc," +
		"zscale=t=linear:npl=100,format=gbrpf32le,zscale=p=bt709,tonemap=hable:desat=0,zscale=t=bt709:m=bt709:r=tv,format=yuv420p"
}

// Encoding has the arguments that encode a picture as H.264. The encoder makes an IDR frame at each time in
// -force_key_frames, and by itself no keyframe for a minute.
type Encoding struct {
	Before []string // for Command.Before
	Filter string   // the last filters of the picture
	After  []string // for Command.After
}

// Encoding returns the arguments for a.Encoder, with at most bitrate bits a second.
func (a Abilities) Encoding(bitrate int64) Encoding {
	e := Encoding{Filter: "format=yuv420p"}
	hardware := fmt.Sprintf("-b:v %d -g 3600 -bf 0", bitrate*3/4) // not all drivers have a mode for constant quality
	args := ""
	switch a.Encoder {
	case software:
		args = "-preset superfast -bf 2 -crf 23 -forced-idr 1 -x264-params keyint=infinite:scenecut=0:stitchable=1"
	case "h264_nvenc":
		args = hardware + " -profile:v high -forced-idr 1 -no-scenecut 1"
	case "h264_qsv", "h264_amf":
		e.Filter, args = "format=nv12", hardware+" -profile:v high -forced_idr 1"
	case "h264_vaapi":
		e.Before, e.Filter, args = []string{"-vaapi_device", a.Device}, "format=nv12,hwupload", hardware+" -profile:v high"
	case "h264_videotoolbox":
		args = hardware + " -profile:v high"
	}
	e.After = strings.Fields(fmt.Sprintf("-c:v %s %s -maxrate %d -bufsize %d", a.Encoder, args, bitrate, 2*bitrate))
	return e
}
