package ffmpeg_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/teleplay/teleplay/internal/media/ffmpeg"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

func TestFindSaysWhatToDo(t *testing.T) {
	good, alone := standIn(t, "7.1", "", ""), standIn(t, "7.1", "", "")
	os.Remove(filepath.Join(filepath.Dir(alone), "ffprobe"))
	other, broken := standIn(t, "", "", ""), standIn(t, `"; echo "libx.so is missing" >&2; exit 127; "`, "", "")
	t.Setenv("PATH", t.TempDir())
	for path, want := range map[string]string{
		good: "", filepath.Dir(good): "",
		"": ffmpeg.ErrMissing.Error(), "off": ffmpeg.ErrOff.Error(),
		good + "x":                  "FFMPEG_PATH names no program",
		alone:                       "ffprobe is missing",
		other:                       "another program",
		broken:                      "libx.so is missing",
		standIn(t, "4.3.9", "", ""): "4.3.9 is too old",
	} {
		_, err := ffmpeg.Find(t.Context(), ffmpeg.Options{Path: path})
		if (err == nil) != (want == "") || (err != nil && !strings.Contains(err.Error(), want)) {
			t.Errorf("FFMPEG_PATH=%s: got %v, want %q", path, err, want)
		}
	}
}

func TestOldVersionsGetVsync(t *testing.T) {
	for version, want := range map[string]string{
		"4.4.2-0ubuntu0.22.04.1": "-vsync", "n5.0": "-vsync", "5.1.9-0+deb12u1": "-fps_mode", "7.1.1-Jellyfin": "-fps_mode", "8.0": "-fps_mode",
		"10.0": "-fps_mode", "N-120000-g0123abc": "-fps_mode", "2025-08-04-git-9a32b86307-full_build": "-fps_mode",
	} {
		p := find(t, ffmpeg.Options{Path: standIn(t, version, "", `echo "$@"`)})
		out, _ := run(t, p, ffmpeg.Command{Input: inputOf(nil), After: []string{"-fps_mode", "passthrough"}})
		if !strings.HasSuffix(out, want+" passthrough\n") || p.Abilities().Version != version {
			t.Errorf("%s counts as %s and gets %s", version, p.Abilities().Version, out)
		}
	}
}

// The scripts stand in for an ffmpeg with graphics cards. No test has a real card.
func TestTrialChoosesTheFirstEncoderThatWorks(t *testing.T) {
	const all = "libx264 h264_nvenc h264_vaapi h264_qsv h264_amf"
	for _, c := range []struct{ name, encoders, devices, faults, want, device string }{
		{name: "no card", encoders: all, want: "libx264"},
		{name: "NVIDIA first", encoders: all, devices: "nvidia0 dri/renderD128", want: "h264_nvenc"},
		{name: "NVIDIA on Windows", encoders: all, devices: "nvEncodeAPI64.dll libvpl.dll", want: "h264_nvenc"},
		{name: "Intel on Windows", encoders: all, devices: "libmfxhw64.dll", want: "h264_qsv"},
		{name: "AMD on Windows", encoders: all, devices: "amfrt64.dll", want: "h264_amf"},
		{name: "not in this ffmpeg", encoders: "libx264", devices: "nvidia0 dri/renderD128", want: "libx264"},
		{name: "second card", encoders: all, devices: "dri/renderD128 dri/renderD129",
			faults: "*renderD128*) exit 1 ;;", want: "h264_vaapi", device: "dri/renderD129"},
		{name: "driver crashes", encoders: all, devices: "dri/renderD128", faults: "*vaapi*) kill -SEGV $$ ;;", want: "h264_qsv"},
		{name: "Intel fails", encoders: all, devices: "dri/renderD128", faults: "*vaapi* | *qsv*) exit 1 ;;", want: "libx264"},
		{name: "frames are lost", encoders: all, devices: "nvidia0", faults: "*nvenc*) last=48 ;;", want: "libx264"},
		{name: "no forced keyframe", encoders: all, devices: "nvidia0", faults: "*nvenc*) key=0 ;;", want: "libx264"},
		{name: "only hardware", encoders: "h264_nvenc", devices: "nvidia0", want: "h264_nvenc"},
		{name: "none works", encoders: "h264_nvenc", devices: "nvidia0", faults: "*) exit 1 ;;"},
	} {
		t.Run(c.name, func(t *testing.T) {
			devices := t.TempDir()
			os.Mkdir(filepath.Join(devices, "dri"), 0o700)
			for name := range strings.FieldsSeq(c.devices) {
				os.WriteFile(filepath.Join(devices, name), nil, 0o600)
			}
			p := find(t, ffmpeg.Options{Devices: devices, Path: standIn(t, "7.1", c.encoders, `last=49 key=20
case "$*" in `+c.faults+` esac
for n in $(seq 0 $last); do case $n in 0 | $key) echo "0, $n" ;; *) echo "0, $n, F=0x0" ;; esac; done`)})
			p.SetMaxWait(time.Hour) // a busy machine must not fail an encoder
			if a := p.Abilities(); a.Speed != 0 || (a.Encoder != "" && a.Encoder != "libx264") {
				t.Errorf("before the trial: %+v", a)
			}
			a := p.Trial(t.Context())
			if a != p.Abilities() || a.Encoder != c.want || strings.TrimPrefix(a.Device, devices+"/") != c.device ||
				(a.Speed > 0) != (c.want != "") || (a.ProcessorSpeed > 0) != (c.want != "") || (a.Pictures() > 0) != (c.want != "") ||
				(a.CardProblem != "") != (c.faults != "" && !strings.HasPrefix(c.want, "h264_")) {
				t.Errorf("got %+v, want %s %s", a, c.want, c.device)
			}
			for _, cure := range []string{"i915.enable_guc=2", "non-free"} {
				if strings.Contains(a.CardProblem, cure) != (c.name == "Intel fails") {
					t.Errorf("the hint about %s is wrong in %q", cure, a.CardProblem)
				}
			}
		})
	}
}

func TestRealEncoderPassesTheTrial(t *testing.T) {
	needs.Program(t, "ffmpeg")
	if a := find(t, ffmpeg.Options{Devices: t.TempDir()}).Trial(t.Context()); a.Encoder == "" || a.Speed <= 0 {
		t.Errorf("got %+v", a)
	}
}
