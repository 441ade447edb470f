package hls_test

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"math"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/iotest"

	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/media/ffmpeg"
	"github.com/teleplay/teleplay/internal/media/hls"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/clips"
	"github.com/teleplay/teleplay/internal/testkit/needs"
	"github.com/teleplay/teleplay/internal/testkit/wait"
)

const h264 = "-c:v libx264 -preset ultrafast -bf 2 -g 40 -c:a ac3 -b:a 64k "

// plain returns a clip of H.264 at 20 frames a second with a keyframe every 2 s, and AC-3.
func plain(file string, seconds int, args string) clips.Clip {
	return clips.Clip{File: file, Size: "80x48", Rate: "20", Seconds: seconds, Args: h264 + args}
}

// without returns a clip that lacks the packets of the track "a" or "v" between two times.
func without(c clips.Clip, track string, from, to float64) clips.Clip {
	c.Remux = fmt.Sprintf(`-bsf:%s noise=drop=between(pts*tb\,%v\,%v)`, track, from, to)
	return c
}

// variants calls test with the first version and one run, and in the long variant with all versions and also with a run for each fragment.
func variants(t *testing.T, s *source, versions string, test func(t *testing.T, version string, f *hls.Film, out *output)) {
	for i, version := range strings.Fields(versions) {
		f := s.film(t, version)
		for j, borders := range [][]int{{0, f.Fragments()}, everyBorder(f)} {
			if i+j == 0 || needs.LongVariant() {
				t.Run(fmt.Sprintf("%s in %d runs", version, len(borders)-1), func(t *testing.T) { test(t, version, f, s.join(t, f, borders...)) })
			}
		}
	}
}

func TestSilenceReplacesMissingSound(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		from, to float64
		lost     int // seconds of sound before a long gap that share a fragment with it
		soak     bool
	}{
		"late start":      {-1, 4.5, 0, true},
		"very late start": {-1, 16.5, 0, true},
		"gap":             {5.5, 9.5, 0, true},
		"long gap":        {5.5, 22.5, 2, false},
		"early end":       {22.5, 99, 0, true},
		"very early end":  {5.5, 99, 2, true},
	} {
		t.Run(name, func(t *testing.T) {
			if c.soak {
				needs.Soak(t)
			}
			t.Parallel()
			s := open(t, without(plain("a.mkv", 28, ""), "a", c.from, c.to).Make(t))
			variants(t, s, "copy-stereo0 360-stereo0", func(t *testing.T, _ string, _ *hls.Film, out *output) {
				p := play(t, out.bytes(), 0, true)
				zero := p.checkFrames(t, 20, 0, 559, 0.05)
				p.checkSound(t, 0, 28, 0.00002)
				p.checkBeeps(t, zero, 1, int(c.from)-c.lost)
				p.checkBeeps(t, zero, int(c.to)+1, 27)
				if i := slices.IndexFunc(p.beeps, func(at float64) bool { return at > c.from && at < c.to }); i >= 0 {
					t.Errorf("a beep at %.3f s", p.beeps[i])
				}
			})
			f := s.film(t, "copy-copy0")
			if _, err := s.run(t, f, 0, f.Fragments()); !errors.Is(err, hls.ErrNoVersion) {
				t.Errorf("copying the sound: %v, want ErrNoVersion", err)
			}
		})
	}
}

// A broadcast lists a track also if the programme does not use it.
func TestSilenceReplacesAnEmptyTrack(t *testing.T) {
	t.Parallel()
	c := plain("a.ts", 4, "-bsf:a noise=drop=1")
	s := open(t, c.Make(t))
	f := s.film(t, "360-stereo0")
	p := play(t, s.join(t, f, 0, f.Fragments()).bytes(), 0, true)
	p.checkFrames(t, 20, 0, 79, 0.05)
	p.checkSound(t, 0, 4, 0.00002)
}

func TestAStillFrameReplacesMissingPicture(t *testing.T) {
	needs.Soak(t) // TestTheStatedDurationMayBeWrong has the same repair
	for name, c := range map[string]struct {
		file        string
		from, to    float64
		first, last int
	}{
		"late start":                 {"a.mkv", -1, 5.99, 120, 279},
		"early end":                  {"a.mkv", 5.99, 99, 0, 119},
		"early end without an index": {"a.ts", 5.99, 99, 0, 119},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := open(t, without(plain(c.file, 14, ""), "v", c.from, c.to).Make(t))
			variants(t, s, "360-stereo0", func(t *testing.T, _ string, _ *hls.Film, out *output) {
				p := play(t, out.bytes(), 0, true)
				p.checkBeeps(t, p.checkFrames(t, 20, c.first, c.last, 0.05), 1, 13)
				if p.checkSound(t, 0, 14, 0.00002); len(p.frames) < 270 || p.frames[0].time != 0 {
					t.Errorf("%d frames from %.3f s", len(p.frames), p.frames[0].time)
				}
			})
		})
	}
}

func TestTheSoundMayLastMuchLongerThanThePicture(t *testing.T) {
	t.Parallel()
	s := open(t, plain("a.mp4", 110, "-vf trim=end=10 -c:a aac -aac_coder fast -ac 1 -ar 48000").Make(t))
	versions := []string{"copy-copy0", "360-copy0"}
	if needs.LongVariant() {
		versions = append(versions, "copy-stereo0", "360-stereo0")
	}
	for _, version := range versions {
		t.Run(version, func(t *testing.T) {
			f := s.film(t, version)
			p := play(t, s.join(t, f, 0, f.FragmentAt(14)+1).bytes(), 0, true)
			p.checkBeeps(t, p.checkFrames(t, 20, 0, 199, 0.05), 1, 9)
		})
	}
}

func TestTheEndOfThePictureDoesNotWaitForAllTheSound(t *testing.T) {
	t.Parallel()
	s := open(t, plain("a.mp4", 120, "-vf trim=end=5 -max_interleave_delta 0 -movflags +faststart").Make(t))
	f := s.film(t, "360-stereo0")
	ctx, cancel := context.WithTimeout(t.Context(), wait.Limit)
	defer cancel()
	half := s.input // its second half never arrives
	half.Open = func(ctx context.Context, r teleplay.Range) (io.ReadCloser, error) {
		all, err := s.input.Open(ctx, r)
		rest, _ := io.Pipe()
		context.AfterFunc(ctx, func() { rest.Close() })
		return io.NopCloser(io.MultiReader(io.LimitReader(all, half.Size/2-r.Start), rest)), err
	}
	out, inputs := &output{end: 8}, []ffmpeg.Input{half, s.input, s.input}
	err := f.Run(0, func(before, after []string, _ float64) (io.ReadCloser, error) {
		if s.processes++; s.processes > len(inputs) {
			return nil, errors.New("too many processes")
		}
		process, err := must(installed())(t).Start(ctx, ffmpeg.Command{Input: inputs[s.processes-1], Before: before, After: after})
		if err != nil || s.processes != 2 {
			return process, err
		}
		defer process.Close()
		repaired := must(io.ReadAll(process))(t)
		if seconds := len(play(t, repaired, 0, true).beeps); seconds > 10 {
			t.Errorf("the repair encodes %d s of sound", seconds)
		}
		return io.NopCloser(bytes.NewReader(repaired)), nil
	}, out)
	if err != errEnough {
		t.Fatal(err)
	}
	p := play(t, out.bytes(), 0, true)
	p.checkBeeps(t, p.checkFrames(t, 20, 0, 99, 0.05), 1, 15)
	p.checkSound(t, 0, 16, 0.00002)
}

func TestASeekFarAfterTheEndOfThePicturePlaysTheSound(t *testing.T) {
	t.Parallel()
	files, versions, seconds := []string{"a.ts"}, []string{"360-copy0"}, 50
	if needs.LongVariant() { // a last frame is repeated for a minute beside a copied sound
		files, versions, seconds = append(files, "a.mkv", "a.mp4"), append(versions, "360-stereo0"), 80
	}
	for _, file := range files {
		s := open(t, plain(file, seconds, "-vf trim=end=2").Make(t))
		for _, version := range versions {
			t.Run(file+" "+version, func(t *testing.T) {
				f := s.film(t, version)
				at := float64(seconds - 6)
				p := play(t, s.join(t, f, f.FragmentAt(at), f.Fragments()).bytes(), 0, true)
				p.checkSound(t, at, at+6, 0.002)
				if p.checkBeeps(t, 0, seconds-5, seconds-1); len(p.frames) < 115 || math.Abs(p.frames[0].time-at) > 0.002 {
					t.Errorf("%d frames from %.3f s", len(p.frames), p.frames[0].time)
				}
			})
		}
	}
}

// At one frame a second, a keyframe is decoded two seconds before it is shown, and its fragment has the sound from then on.
func TestASlowPictureNeedsEarlierSound(t *testing.T) {
	t.Parallel()
	c := plain("a.mp4", 16, "-g 5")
	c.Rate = "1"
	s := open(t, c.Make(t))
	for _, version := range []string{"copy-stereo0", "copy-copy0"} {
		f := s.film(t, version)
		check(t, c, s, f, version, s.join(t, f, 0, 2, f.Fragments()))
	}
}

func TestTheStatedDurationMayBeWrong(t *testing.T) {
	t.Parallel()
	c := plain("a.mp4", 10, "")
	s := open(t, c.Make(t))
	for _, s.facts.Duration = range []float64{3, 15} {
		variants(t, s, "360-stereo0 360 copy-stereo0", func(t *testing.T, version string, f *hls.Film, out *output) { check(t, c, s, f, version, out) })
	}
}

func TestALongGOPNeedsAnEarlierStart(t *testing.T) {
	t.Parallel()
	c := plain("a.ts", 20, "-g 200 -output_ts_offset 95430") // the clock wraps after 12.3 s
	s := open(t, c.Make(t))
	f := s.film(t, "360-stereo0")
	check(t, c, s, f, "360-stereo0", s.join(t, f, 0, 4, 9, 10))
	if s.processes != 5 {
		t.Errorf("%d processes, want a second one for the runs from 8 and 18 s", s.processes)
	}
}

func TestTheIndexMayListOnlySomeKeyframes(t *testing.T) {
	t.Parallel()
	c := plain("a.mkv", 20, "-g 7")
	s := open(t, c.Make(t))
	all := s.keyframes
	s.keyframes = []facts.Keyframe{all[0], all[17], all[18], all[45]}
	f := s.film(t, "copy-stereo0")
	check(t, c, s, f, "copy-stereo0", s.join(t, f, everyBorder(f)...))
}

// A broadcast changes the size of its picture and the channels of its sound between programmes.
func TestTheFormatMayChange(t *testing.T) {
	t.Parallel()
	const mpeg2 = "-c:v mpeg2video -g 10 -q:v 3 -fps_mode passthrough -avoid_negative_ts 0 "
	first := plain("a.ts", 7, mpeg2+"-ac 2")
	second := plain("b.ts", 14, mpeg2+"-ac 6 -b:a 192k -vf trim=7 -af atrim=7.02")
	second.Size = "160x96"
	path := first.Make(t)
	if err := os.WriteFile(path, append(must(os.ReadFile(path))(t), must(os.ReadFile(second.Make(t)))(t)...), 0o600); err != nil {
		t.Fatal(err)
	}
	variants(t, open(t, path), "360-stereo0", func(t *testing.T, _ string, _ *hls.Film, out *output) {
		p := play(t, out.bytes(), 0, true)
		const (
			seconds, rate       = 14, 20 // of the whole film; the rate is in frames a second
			firstFrame          = 150    // half a second after the change
			lastFrame           = seconds*rate - 1
			frameTime           = 1.0 / rate
			firstBeep, lastBeep = 1, seconds - 1
			longestGap          = 0.045 // in the sound, in seconds
		)
		afterChange := played{frames: p.frames[firstFrame:]}
		zero := afterChange.checkFrames(t, rate, firstFrame, lastFrame, frameTime)
		p.checkBeeps(t, zero, firstBeep, lastBeep)
		p.checkSound(t, 0, seconds, longestGap)
	})
}

func TestAFilmThatIsCutOffIsDamaged(t *testing.T) {
	t.Parallel()
	s := open(t, plain("a.mkv", 10, "").Make(t))
	s.facts.Duration = 3780
	for _, version := range []string{"360-stereo0", "360"} {
		f := s.film(t, version)
		_, err := s.run(t, f, f.FragmentAt(3662), f.Fragments())
		if !errors.Is(err, hls.ErrDamaged) || !strings.Contains(err.Error(), "incomplete at 1:01:02") {
			t.Errorf("%s: %v", version, err)
		}
	}
}

// A film that is cut off would otherwise get its error only after hours of silence have been encoded.
func TestSilenceIsMadeOnlyForItsAttempt(t *testing.T) {
	f := must(newFilm(7200, "360-stereo0", software))(t)
	var last string
	err := f.Run(f.FragmentAt(100), func(_, after []string, _ float64) (io.ReadCloser, error) {
		last = strings.Join(after, " ")
		return io.NopCloser(iotest.ErrReader(errors.New("Too many packets buffered"))), nil
	}, nil)
	if !errors.Is(err, hls.ErrDamaged) || !regexp.MustCompile(`anullsrc\S*atrim=end=1[12]\d\.`).MatchString(last) {
		t.Errorf("got %v after the arguments %s", err, last)
	}
}

// ffmpeg writes this if it has minutes of sound and no picture.
func TestAMoofWithoutASizeMeansThatThePictureHasEnded(t *testing.T) {
	err := must(newFilm(600, "360-stereo0", software))(t).Run(250, func(_, _ []string, _ float64) (io.ReadCloser, error) {
		return io.NopCloser(strings.NewReader("\x00\x00\x00\x08ftyp\x00\x00\x00\x08moov\x00\x00\x00\x00moof")), nil
	}, nil)
	if !errors.Is(err, hls.ErrDamaged) {
		t.Errorf("got %v, want ErrDamaged", err)
	}
}

func TestTheStreamBeginsAtZero(t *testing.T) {
	needs.Program(t, "ffmpeg")
	t.Parallel()
	s := open(t, plain("a.mp4", 10, "").Make(t))
	f := s.film(t, "copy-stereo0")
	out := s.join(t, f, 1, f.Fragments())
	stream := must(io.ReadAll(hls.Stream(bytes.NewReader(out.bytes()), f.Start(1))))(t)
	p := play(t, stream, 0, true)
	if first := p.frames[0]; first.number != 80 || math.Abs(first.time+10) > 0.001 { // play subtracts 10 s
		t.Errorf("the stream begins with %+v", first)
	}
	p.checkBeeps(t, -14, 5, 9)
	// With this option, ffmpeg reads edit lists as Chromium does.
	sound := exec.Command("ffmpeg", strings.Fields("-v error -advanced_editlist 0 -i - -vn -ac 1 -ar 1000 -f u8 -")...)
	sound.Stdin = bytes.NewReader(stream)
	if ms := len(must(sound.Output())(t)); ms < 5950 || ms > 6100 {
		t.Errorf("Chromium gets %d ms of sound, want 6000", ms)
	}
	for _, end := range []int{50, len(out.init) + 50, len(out.bytes()) - 1} {
		if _, err := io.ReadAll(hls.Stream(bytes.NewReader(out.bytes()[:end]), 0)); err != io.ErrUnexpectedEOF {
			t.Errorf("the first %d bytes: got %v, want ErrUnexpectedEOF", end, err)
		}
	}
}
