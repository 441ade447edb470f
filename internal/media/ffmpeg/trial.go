package ffmpeg

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"time"
)

const (
	trialFrames   = 50      // two seconds: longer than the start of most encoders
	trialKeyframe = 20      // the frame that the trial forces to be a keyframe
	trialPixels   = 4.0 / 9 // the trial encodes 720p, which has this part of the pixels of 1080p
	trialShare    = 6       // a hardware encoder gets this part of maxWait, 30 s, because a broken driver may hang
)

// Trial encodes a short clip with each hardware encoder that may work on this machine, chooses the first one that does, and
// else libx264. It measures the speed, and returns the new abilities. It takes seconds, so a node runs it beside its start.
func (p *Programs) Trial(ctx context.Context) Abilities {
	a := p.Abilities()
	for _, c := range p.candidates() {
		speed, err := p.tryConfined(ctx, c)
		if ctx.Err() != nil {
			return p.Abilities()
		}
		if err == nil {
			a.Encoder, a.Device, a.Speed, a.ProcessorSpeed = c.Encoder, c.Device, speed, speed
			if c.Encoder != software {
				processor, _ := p.try(ctx, *p.confinement.Load(), Abilities{Encoder: software}) // ffmpeg may lack this encoder
				a.CardProblem, a.ProcessorSpeed = "", cmp.Or(processor, speed)
			}
			break
		}
		p.options.Log.Info("an encoder failed its trial", "encoder", c.Encoder, "device", c.Device, "err", err)
		if errors.Is(err, errOnlyUnconfined) {
			a.OnlyUnconfined = cmp.Or(a.OnlyUnconfined, c.Encoder)
		}
		if c.Encoder != software && a.CardProblem == "" {
			a.CardProblem = fmt.Sprintf("%s has failed its trial: %v", c.Encoder, err)
			if c.Encoder == "h264_vaapi" { // before Alder Lake, Intel keeps to a bit rate only with firmware that Linux does not load by default
				a.CardProblem += ". An Intel card may need the boot option i915.enable_guc=2, or the driver intel-media-va-driver-non-free"
			}
		}
	}
	p.abilities.Store(&a)
	return a
}

// errOnlyUnconfined means that an encoder works, but is not used.
var errOnlyUnconfined = errors.New("it works only outside the sandbox, where ffmpeg could read the node's data")

// tryConfined does what try does, and keeps the confinement that the encoder needs.
func (p *Programs) tryConfined(ctx context.Context, a Abilities) (speed float64, err error) {
	try := func(c confinement) (err error) {
		speed, err = p.try(ctx, c, a)
		return err
	}
	confined, err := p.confinement.Load().fit(try)
	p.confinement.Store(&confined)
	if err != nil && a.Encoder != software && confined.none == nil && !hasHung(err) && try(confinement{none: errOnlyUnconfined}) == nil {
		return 0, fmt.Errorf("%w: %v", errOnlyUnconfined, err)
	}
	return speed, err
}

// candidates returns the encoders that ffmpeg contains and for which the machine has a device, the preferred ones first.
func (p *Programs) candidates() (list []Abilities) {
	add := func(encoder, device string) {
		if slices.Contains(p.encoders, encoder) {
			list = append(list, Abilities{Encoder: encoder, Device: device})
		}
	}
	devices := func(pattern string) []string {
		paths, _ := filepath.Glob(filepath.Join(p.options.Devices, pattern))
		return paths
	}
	cards := devices("dri/renderD*")
	if len(devices("nvidia[0-9]*"))+len(devices("dxg"))+len(devices("nvEncodeAPI64.dll")) > 0 { // dxg is the graphics card in WSL
		add("h264_nvenc", "")
	}
	for _, card := range cards {
		add("h264_vaapi", card)
	}
	if len(cards)+len(devices("libmfxhw64.dll"))+len(devices("libvpl.dll")) > 0 {
		add("h264_qsv", "")
	}
	if len(devices("amfrt64.dll")) > 0 {
		add("h264_amf", "")
	}
	if runtime.GOOS == "darwin" {
		add("h264_videotoolbox", "")
	}
	add(software, "")
	return list
}

// try returns the speed of an encoder. It fails unless the encoder makes all frames and exactly the keyframes that were asked
// for, because fragments are cut there.
func (p *Programs) try(ctx context.Context, c confinement, a Abilities) (speed float64, err error) {
	if a.Encoder != software {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, p.maxWait/trialShare)
		defer cancel()
	}
	e := a.Encoding(4_000_000)
	args := slices.Concat(strings.Fields("-nostdin -hide_banner -loglevel error"), e.Before,
		strings.Fields("-f lavfi -i testsrc2=size=1280x720:rate=25 -threads "+strconv.Itoa(threads())), []string{"-vf", e.Filter}, e.After,
		strings.Fields(fmt.Sprintf("-frames:v %d -force_key_frames %g -f framecrc pipe:1", trialFrames, trialKeyframe/25.0)))
	began := time.Now()
	out, cpu, err := p.output(ctx, c, args...)
	if err != nil {
		return 0, err
	}
	took := time.Since(began)
	if a.Encoder == software && cpu > 0 { // the machine may be busy for a moment, for example because it has just started
		took = min(took, max(cpu-p.startCPU, cpu/2)/time.Duration(threads()))
	}
	speed = trialPixels * trialFrames / 25.0 / took.Seconds()
	frames, keyframes := 0, []int{}
	for line := range strings.Lines(out) { // a line for each packet; only a keyframe has the flags 1, which are not printed
		if !strings.HasPrefix(line, "0,") {
			continue
		}
		if !strings.Contains(line, "F=0x") {
			keyframes = append(keyframes, frames)
		}
		frames++
	}
	if frames != trialFrames {
		return 0, fmt.Errorf("it made %d of %d frames", frames, trialFrames)
	}
	if !slices.Equal(keyframes, []int{0, trialKeyframe}) {
		return 0, errors.New("it does not put keyframes where they are asked for")
	}
	return speed, nil
}
