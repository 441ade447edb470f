package hls

import (
	"cmp"
	"fmt"
	"math"
	"strings"

	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/media/ffmpeg"
	"github.com/teleplay/teleplay/internal/media/playback"
)

// rate is a frame rate: so many frames in so many seconds.
type rate struct{ frames, per int }

func (r rate) String() string             { return fmt.Sprintf("%d/%d", r.frames, r.per) }
func (r rate) perSecond() float64         { return float64(r.frames) / float64(r.per) }
func (r rate) seconds(frames int) float64 { return float64(frames) / r.perSecond() }

// picture describes a converted picture. Its frames are at the multiples of 1/rate.
type picture struct {
	width, height int
	rate          rate
	shift         float64 // is added to the film's times, so that each frame lies well between two times of the grid
}

func newPicture(t facts.Track, height int) picture {
	var p picture
	long, short := float64(height)*16/9, float64(height)
	p.width, p.height = fit(t, math.Ceil(long/2)*2, short)
	// A picture may have as many pixels a second as the largest of its quality has at 30 frames.
	p.rate = constantRate(t.FrameRate, min(60, 30*max(1, long*short/float64(p.width*p.height))))

	// Rounded times would otherwise fall now on one side and now on the other, which drops and doubles frames.
	step := 1 / max(p.rate.perSecond(), t.FrameRate)
	p.shift = -math.Remainder(t.Start, step) - step/2
	return p
}

// fit returns the even size in square pixels at which the upright picture fits into a box, which may be turned.
func fit(t facts.Track, long, short float64) (width, height int) {
	w, h := float64(t.Width)*cmp.Or(max(t.PixelAspect, 0), 1), float64(t.Height)
	if t.Rotation%180 != 0 {
		w, h = h, w
	}
	scale := min(1, long/max(w, h), short/min(w, h))
	even := func(x float64) int { return max(16, int(x*scale+0.5)&^1) }
	return even(w), even(h)
}

// constantRate returns a rate from 20 up to limit that shows the frames of a film evenly. Below 20, the grid
// would move the picture too far from its sound.
func constantRate(average, limit float64) rate {
	if !(average >= 0.01 && average <= 1000) {
		return rate{30, 1}
	}
	r := average * math.Ceil(19.9/average)
	r /= math.Ceil(r / (limit * 1.01))
	whole := math.Round(r)
	switch {
	case math.Abs(r/whole-1) < 0.0005:
		return rate{int(whole), 1}
	case math.Abs(r*1.001/whole-1) < 0.0005:
		return rate{int(whole) * 1000, 1001}
	case r > 31 && limit >= 60: // the film's rate varies, and is often higher than its average
		return rate{60, 1}
	}
	return rate{30, 1}
}

func (p picture) framesPerFragment() int {
	return int(math.Round(convertedLength * p.rate.perSecond()))
}

// leadFrames is the number of frames that a run encodes before its first fragment. They last a quarter of a
// second, so the fragment's first frame has the decode time that it has in an earlier run.
func (p picture) leadFrames(fragment int) int {
	if fragment == 0 {
		return 0
	}
	return p.framesPerFragment() / 8
}

// firstFrame returns the number of the frame with which a run for the fragment begins.
func (p picture) firstFrame(fragment int) int {
	return fragment*p.framesPerFragment() - p.leadFrames(fragment)
}

// copiedTag returns the tag that a copied picture has in MP4. Apple's players refuse hev1 and dvhe.
func copiedTag(t facts.Track) string {
	switch {
	case t.Codec == "hevc" && t.HDR == facts.DolbyVision:
		return "dvh1"
	case t.Codec == "hevc":
		return "hvc1"
	}
	return cmp.Or(t.Tag, map[string]string{"h264": "avc1", "av1": "av01", "vp9": "vp09"}[t.Codec])
}

// pictureArgs returns the arguments that copy or convert the picture.
func (f *Film) pictureArgs(a attempt) (before, after []string) {
	t := f.facts.Video[0]
	if f.copiesPicture() {
		after = []string{"-map", "0:V:0", "-c:v", "copy"}
		if t.Codec == "hevc" {
			after = append(after, "-tag:v", copiedTag(t))
		}
		return nil, after
	}
	p, encoding := f.picture, f.abilities.Encoding(f.version.Bitrate())
	// With -r, ffmpeg also keeps the rate when a change of the picture's size has restarted the filters.
	return encoding.Before, append([]string{
		"-filter_complex", f.pictureFilters(a) + "," + encoding.Filter + "[picture]", "-map", "[picture]", "-r", p.rate.String(),
		"-force_key_frames", fmt.Sprintf("expr:eq(mod(n,%d),%d)", p.framesPerFragment(), p.leadFrames(a.fragment)),
	}, encoding.After...)
}

func (f *Film) pictureFilters(a attempt) string {
	t, p := f.facts.Video[0], f.picture
	first := p.firstFrame(a.fragment)
	if a.black {
		return fmt.Sprintf("color=s=%dx%d:r=%v,setpts=N+%d,trim=end=%.6f,setrange=tv", p.width, p.height, p.rate, first, f.duration)
	}
	var filters []string
	add := func(format string, args ...any) { filters = append(filters, fmt.Sprintf(format, args...)) }

	// After a seek without an index, most decoders show grey frames until a keyframe comes. That of H.264
	// waits by itself, and some of its streams have no keyframes.
	if _, seeks := f.seek(a); seeks && t.Codec != "h264" {
		add("select='key+eq(pict_type,I)+selected_n'")
	}
	add("bwdif=mode=send_frame:deint=interlaced") // a broadcast can change between interlaced and progressive
	add("settb=AVTB,setpts=PTS%+.0f,fps=%v:round=up", p.shift*1e6, p.rate)
	if a.padEnd && !a.silent {
		// The last frame stays as long as there is sound, which the arguments of the sound limit.
		if f.convertsSound() {
			add("tpad=stop_mode=clone:stop=-1")
		} else {
			add("tpad=stop_mode=clone:stop_duration=%v", longestPadding)
		}
		add("trim=end=%.6f", f.paddedEnd(a))
	}
	add("trim=start_pts=%d,scale=%d:%d:out_range=tv,setsar=1", first, p.width, p.height)
	if t.HDR != "" && f.abilities.ToneMap {
		add("%s", ffmpeg.ToneMapFilter(t.HDR))
	}
	if _, seeks := f.seek(a); !seeks || a.padStart {
		add("fps=%v:start_time=%.6f", p.rate, p.rate.seconds(first))
	}
	graph := fmt.Sprintf("[0:V:%d]%s", f.track, strings.Join(filters, ","))
	if f.version.Burn != playback.None {
		track := fmt.Sprintf("0:s:%d", f.version.Burn)
		if f.version.BurnFile != 0 {
			track = fmt.Sprintf("%d:s:0", f.soundInput()+1)
		}
		// Subtitles are stretched to the picture, so that none is cut off when the film's black bars were.
		graph += fmt.Sprintf("[plain];[%s]scale=%d:%d[subtitles];[plain][subtitles]overlay=eof_action=pass", track, p.width, p.height)
	}
	return graph
}
