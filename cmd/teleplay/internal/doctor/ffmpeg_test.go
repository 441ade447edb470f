package doctor

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

func TestDoctorReportsFFmpeg(t *testing.T) {
	needs.Program(t, "ffmpeg")
	check := func(want findingState, words string, settings ...string) {
		t.Helper()
		var findings []Finding
		s, _, _ := config.Read(settings, t.TempDir())
		(&doctor{settings: s, report: func(f Finding) { findings = append(findings, f) }}).checkFFmpeg(t.Context())
		if len(findings) == 0 || findings[0].State != want || !strings.Contains(findings[0].Text+findings[0].Cure, words) {
			t.Errorf("%v: got %+v, want %s with %q", settings, findings, want, words)
		}
	}
	check(StateOK, "times real time, 3 at once", "CONVERT_PICTURES=3")
	check(StateOK, "but no pictures", "CONVERT_PICTURES=0")
	check(StateOK, "converts no films", "FFMPEG_PATH=off")
	check(StateFault, "FFMPEG_PATH names no program", "FFMPEG_PATH="+filepath.Join(t.TempDir(), "ffmpeg"))
	t.Setenv("PATH", t.TempDir())
	check(StateWarning, "install the package ffmpeg")
}

func TestDoctorConvertsPhotos(t *testing.T) {
	needs.Program(t, "vips")
	check := func(want findingState, words ...string) {
		t.Helper()
		var findings []Finding
		s, _, _ := config.Read(nil, t.TempDir())
		(&doctor{settings: s, report: func(f Finding) { findings = append(findings, f) }}).checkVips(t.Context())
		findings = slices.DeleteFunc(findings, func(f Finding) bool { return strings.Contains(f.Text, "without a sandbox") }) // it depends on the kernel
		for i, text := range words {
			if len(findings) != len(words) || findings[i].State != want || !strings.Contains(findings[i].Text, text) {
				t.Errorf("got %+v, want %s with %q", findings, want, text)
			}
		}
	}
	check(StateOK, "converts photos, such as HEIC")
	dir := t.TempDir()
	t.Setenv("PATH", dir)
	check(StateOK, "vips is not installed")
	if err := os.WriteFile(filepath.Join(dir, "vips"), []byte("#!/bin/sh\necho no decoder >&2; exit 1"), 0o700); err != nil {
		t.Fatal(err)
	}
	check(StateWarning, "cannot convert HEIC photos: vips: exit status 1", "cannot convert AVIF")
}

func TestDoctorReportsAMissingSandbox(t *testing.T) {
	var findings []Finding
	d := &doctor{report: func(f Finding) { findings = append(findings, f) }}
	d.reportUnconfined("ffmpeg", nil)
	d.reportUnconfined("vips", errors.New("no Landlock"))
	if len(findings) != 1 || !strings.Contains(findings[0].Text, "vips runs without a sandbox") || !strings.Contains(findings[0].Text, "no Landlock") {
		t.Errorf("got %+v", findings)
	}
}
