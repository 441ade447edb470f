package ffmpeg

import (
	"context"
	"runtime"
	"slices"
	"strconv"
	"strings"
)

// allowedFormats are the demuxers that may read a film. None of them opens another file or address, as those of playlists
// (hls, dash, concat, imf) and of numbered pictures do. mov follows references only with an option that nobody sets.
const allowedFormats = "mov,matroska,mpegts,avi,mpeg,asf,flv,ogg,rm,wtv,mxf,dv,nut,ivf,mpegvideo,m4v,h264,hevc,vc1," +
	"mp3,aac,ac3,eac3,dts,truehd,flac,wav,w64,aiff,caf,amr,ape,wv,tta"

// demuxers has the demuxer for each of facts' names of containers. ffmpeg recognizes other containers by itself.
var demuxers = map[string]string{
	"mp4": "mov", "mkv": "matroska", "webm": "matroska", "ts": "mpegts", "avi": "avi", "ps": "mpeg", "asf": "asf", "flv": "flv", "ogg": "ogg",
}

// Command is one run of ffmpeg or ffprobe on one film. Start adds the log level, the limits, the allowed formats and
// protocols, -f for the container, and -i. The arguments are written for ffmpeg 5.1 and newer; Start translates
// -fps_mode for older versions. They must contain no text from a film or a user.
type Command struct {
	Probe  bool // run ffprobe instead of ffmpeg
	Input  Input
	Before []string // global options, and options of the input
	After  []string // options of the output, which end with pipe:1 for ffmpeg
}

// Start starts a process. The caller must close it. The end of ctx kills it.
func (p *Programs) Start(ctx context.Context, c Command) (*Process, error) {
	in, err := listen(c.Input)
	if err != nil {
		return nil, err
	}
	program := p.ffmpeg
	if c.Probe {
		program = p.ffprobe
	}
	process, err := p.start(ctx, program, p.arguments(c, in.url()), in)
	if err != nil {
		in.listener.Close()
	}
	return process, err
}

func (p *Programs) arguments(c Command, url string) []string {
	n := strconv.Itoa(threads())
	before := []string{"-hide_banner", "-loglevel", "error", "-threads", n}
	var after []string
	if !c.Probe {
		before = append(before, "-nostdin", "-filter_threads", n, "-filter_complex_threads", n)
		after = []string{"-threads", n}
	}
	// These options follow the caller's, because the last value of an option counts.
	input := []string{"-protocol_whitelist", "http,tcp", "-format_whitelist", allowedFormats}
	if demuxer := demuxers[c.Input.Container]; demuxer != "" {
		input = append(input, "-f", demuxer)
	}
	args := slices.Concat(before, c.Before, input, []string{"-i", url}, after, c.After)
	for i, arg := range args {
		if p.release < 501 && strings.HasPrefix(arg, "-fps_mode") {
			args[i] = "-vsync"
		}
	}
	return args
}

// threads returns the most threads of each decoder, filter graph and encoder. GOMAXPROCS follows the limit of a container,
// which ffmpeg ignores. Each further thread needs memory for its own frames.
func threads() int { return min(runtime.GOMAXPROCS(0), 8) }
