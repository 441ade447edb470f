package hls_test

import (
	"encoding/binary"
	"fmt"
	"math"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/testkit/clips"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// played describes fragments after another ffmpeg process has decoded them. Times are film times.
type played struct {
	frames        []frame
	sound         []packet
	beeps         []float64 // if the sound is played without regard to its later times, as browsers do
	width, height int
}

type frame struct {
	time   float64
	number int // that the frame shows
}

type packet struct{ time, duration float64 }

// ffmpegOn runs ffmpeg on MP4 data in a new directory, which it returns. ffmpeg must not complain.
func ffmpegOn(t *testing.T, mp4 []byte, args string) string {
	t.Helper()
	needs.Program(t, "ffmpeg")
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "in.mp4"), mp4, 0o600); err != nil {
		t.Fatal(err)
	}
	cmd := exec.Command("ffmpeg", strings.Fields("-nostdin -v error -threads 1 -copyts -i in.mp4 "+args)...)
	cmd.Dir = dir
	if out, err := cmd.CombinedOutput(); err != nil || len(out) > 0 {
		t.Fatalf("decode the fragments: %v\n%s", err, out)
	}
	return dir
}

// play decodes fragments of a clip whose picture is turned by so many degrees.
func play(t *testing.T, mp4 []byte, rotation int, hasSound bool) played {
	t.Helper()
	const samplesPerSecond = 8000
	turn := map[int]string{90: "transpose=cclock,", 270: "transpose=clock,"}[rotation]
	bars := fmt.Sprintf("-map 0:v -fps_mode passthrough -enc_time_base 1/90000 -vf %sscale=%d:4:flags=area,format=gray,crop=iw:1:0:0", turn, clips.Bars)
	args := bars + " -f rawvideo bars " + bars + " -f framecrc frames -map 0 -c copy -f framecrc packets"
	if hasSound {
		args += fmt.Sprintf(" -map 0:a -af asetpts=N/SR/TB -ac 1 -ar %d -f s16le sound -map 0:a -f framecrc decoded", samplesPerSecond)
	}
	dir := ffmpegOn(t, mp4, args)
	file := func(name string) []byte { return must(os.ReadFile(filepath.Join(dir, name)))(t) }

	var p played
	pixels := file("bars")
	for i, f := range packets(string(file("frames")), 0) {
		number := 0
		for bit, pixel := range pixels[i*clips.Bars:][:clips.Bars] {
			if pixel > 128 {
				number |= 1 << bit
			}
		}
		p.frames = append(p.frames, frame{f.time, number})
	}
	_, size, _ := strings.Cut(string(file("packets")), "#dimensions 0: ")
	fmt.Sscanf(size, "%dx%d", &p.width, &p.height)
	if p.sound = packets(string(file("packets")), 1); hasSound && len(p.sound) > 0 {
		samples := make([]int16, len(file("sound"))/2)
		binary.Decode(file("sound"), binary.LittleEndian, samples)
		// This may be later than the first packet: only some versions of ffmpeg drop the samples that an edit list skips.
		start := packets(string(file("decoded")), 0)[0].time
		loud, last := slices.Max(samples)/3*2, math.Inf(-1)
		for i, sample := range samples {
			if at := start + float64(i)/samplesPerSecond; sample > loud && loud > 500 && at > last+0.5 {
				p.beeps, last = append(p.beeps, at), at
			}
		}
	}
	return p
}

// packets returns the packets of a stream in ffmpeg's format framecrc.
func packets(text string, stream int) (list []packet) {
	var tick float64
	for line := range strings.Lines(text) {
		var index int
		var a, b, c float64
		if n, _ := fmt.Sscanf(line, "#tb %d: %f/%f", &index, &a, &b); n == 3 && index == stream {
			tick = a / b
		} else if n, _ := fmt.Sscanf(line, "%d, %f, %f, %f,", &index, &a, &b, &c); n == 4 && index == stream {
			list = append(list, packet{b*tick - 10, c * tick})
		}
	}
	return list
}

// checkFrames checks that the clip's frames from first to last follow each other evenly, and that each is shown for
// at most hold seconds. It returns the film time of frame 0.
func (p played) checkFrames(t *testing.T, rate float64, first, last int, hold float64) float64 {
	t.Helper()
	if len(p.frames) < 2 {
		t.Fatalf("%d frames", len(p.frames))
	}
	step := p.frames[1].time - p.frames[0].time
	skipped := max(int(math.Ceil(step*rate-0.1))-1, 0) // where the rate is lowered
	if a, b := p.frames[0].number, p.frames[len(p.frames)-1].number; a < first || a > first+skipped || b < last-skipped || b > last {
		t.Errorf("the frames are %d to %d, want %d to %d", a, b, first, last)
	}
	earliest, latest := math.Inf(1), math.Inf(-1)
	for i, f := range p.frames[1:] {
		if before := p.frames[i]; f.time <= before.time || f.number < before.number || f.time-before.time > max(hold, step)+0.002 {
			t.Fatalf("frame %d at %.3f s follows frame %d at %.3f s", f.number, f.time, before.number, before.time)
		}
		if f.number > first && f.number < last { // these two may be shown for longer
			delay := f.time - float64(f.number)/rate
			earliest, latest = min(earliest, delay), max(latest, delay)
			if latest-earliest > max(hold-step, 0)+0.003 {
				t.Fatalf("a frame is lost or doubled: frame %d at %.3f s, and frames are %.3f to %.3f s late", f.number, f.time, earliest, latest)
			}
		}
	}
	return earliest
}

// checkSound checks that the sound has no gap or overlap above slack, and lasts from about start to about end.
func (p played) checkSound(t *testing.T, start, end, slack float64) {
	t.Helper()
	if len(p.sound) < 2 {
		t.Fatalf("%d packets of sound", len(p.sound))
	}
	last := p.sound[len(p.sound)-1]
	if p.sound[0].time > start+0.1 || last.time < end-0.3 {
		t.Errorf("the sound lasts from %.3f to %.3f s, want %.3f to %.3f s", p.sound[0].time, last.time, start, end)
	}
	usual := (last.time - p.sound[0].time) / float64(len(p.sound)-1)
	for i, s := range p.sound[1:] {
		if gap := s.time - p.sound[i].time - usual; math.Abs(gap) > slack {
			t.Fatalf("the sound has a gap of %.5f s at %.3f s", gap, s.time)
		}
	}
}

// checkBeeps checks that there is a beep within 50 ms of each of the clip's seconds from first to last, if frame 0 is at zero.
// It returns the largest distance.
func (p played) checkBeeps(t *testing.T, zero float64, first, last int) (worst float64) {
	t.Helper()
	for second := first; second <= last; second++ {
		distance := func(at float64) float64 { return math.Abs(at - zero - float64(second)) }
		i := slices.IndexFunc(p.beeps, func(at float64) bool { return distance(at) <= 0.05 })
		if i < 0 {
			t.Fatalf("no beep is within 50 ms of the picture at %.3f s; the beeps are at %.3f", zero+float64(second), p.beeps)
		}
		worst = max(worst, distance(p.beeps[i]))
	}
	return worst
}
