package ffmpeg

import (
	"bytes"
	"context"
	"io"
	"runtime"
	"slices"
	"strconv"
	"strings"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// allowedFormats are the demuxers that may read a film. None of them opens another file or address, as those of playlists
// (hls, dash, concat, imf) and of numbered pictures do. mov follows references only with an option that nobody sets.
const allowedFormats = "mov,matroska,mpegts,avi,mpeg,asf,flv,ogg,rm,wtv,mxf,dv,nut,ivf,mpegvideo,m4v,h264,hevc,vc1," +
	"mp3,aac,ac3,eac3,dts,truehd,flac,wav,w64,aiff,caf,amr,ape,wv,tta"

// demuxers has the demuxer for each of facts' names of containers. ffmpeg recognizes other containers by itself.
var demuxers = map[string]string{
	"mp4": "mov", "mkv": "matroska", "webm": "matroska", "ts": "mpegts", "avi": "avi", "ps": "mpeg", "asf": "asf", "flv": "flv", "ogg": "ogg",
	"ac3": "ac3", "eac3": "eac3", "dts": "dts",
}

// Command is one run of ffmpeg or ffprobe on one film. Start adds the log level, the limits, the allowed formats and
// protocols, -f for the container, and -i. The arguments are written for ffmpeg 5.1 and newer; Start translates
// -fps_mode for older versions. They must contain no text from a film or a user.
type Command struct {
	Probe  bool // run ffprobe instead of ffmpeg
	Input  Input
	Before []string // global options, and options of the input
	After  []string // options of the output, which end with pipe:1 for ffmpeg
	Beside []Beside // the inputs from number 1 on
	// Background gives the process a lower priority than those that convert for viewers.
	Background bool
}

// Beside is a file with further tracks for the film.
type Beside struct {
	Input  Input
	Before []string // options of this input
	// Index makes Input the .sub file of VobSub. It must come from package vobsub.
	Index []byte
}

// inputs returns the film, and then each further input and its index, which may be empty.
func (c Command) inputs() []Input {
	all := []Input{c.Input}
	for _, b := range c.Beside {
		all = append(all, b.Input, Input{Size: int64(len(b.Index)), Open: func(_ context.Context, r teleplay.Range) (io.ReadCloser, error) {
			return io.NopCloser(bytes.NewReader(b.Index[r.Start:r.End()])), nil
		}})
	}
	return all
}

// Start starts a process. The caller must close it. The end of ctx kills it.
func (p *Programs) Start(ctx context.Context, c Command) (*Process, error) {
	in, err := listen(c.inputs())
	if err != nil {
		return nil, err
	}
	program := p.ffmpeg
	if c.Probe {
		program = p.ffprobe
	}
	process, err := launch{
		program: program, args: p.arguments(c, in.url), in: in, parent: p.options.Dir, maxWait: p.maxWait,
		background: c.Background, confined: *p.confinement.Load(),
	}.start(ctx)
	if err != nil {
		in.listener.Close()
	}
	return process, err
}

func (p *Programs) arguments(c Command, url func(input int) string) []string {
	n := strconv.Itoa(threads())
	before := []string{"-hide_banner", "-loglevel", "error", "-threads", n}
	var after []string
	if !c.Probe {
		before = append(before, "-nostdin", "-filter_threads", n, "-filter_complex_threads", n)
		after = []string{"-threads", n}
	}
	args := slices.Concat(before, c.Before, inputArguments(allowedFormats, demuxers[c.Input.Container], url(0)))
	for i, b := range c.Beside {
		input := inputArguments(allowedFormats, demuxers[b.Input.Container], url(2*i+1))
		if b.Index != nil { // this demuxer opens a second file, but only the one that it is given
			input = append([]string{"-sub_name", url(2*i + 1)}, inputArguments("vobsub,mpeg", "vobsub", url(2*i+2))...)
		}
		args = slices.Concat(args, b.Before, input)
	}
	args = slices.Concat(args, after, c.After)
	for i, arg := range args {
		if p.release < 501 && strings.HasPrefix(arg, "-fps_mode") {
			args[i] = "-vsync"
		}
	}
	return args
}

// inputArguments must follow the caller's options, because the last value of an option counts.
func inputArguments(formats, demuxer, url string) []string {
	args := []string{"-protocol_whitelist", "http,tcp", "-format_whitelist", formats}
	if demuxer != "" {
		args = append(args, "-f", demuxer)
	}
	return append(args, "-i", url)
}

// threads returns the most threads of each decoder, filter graph and encoder. GOMAXPROCS follows the limit of a container,
// which ffmpeg ignores. Each further thread needs memory for its own frames.
func threads() int { return min(runtime.GOMAXPROCS(0), 8) }
