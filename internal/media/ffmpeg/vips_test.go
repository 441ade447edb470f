package ffmpeg_test

import (
	"bytes"
	"encoding/base64"
	"image"
	"image/color"
	"image/draw"
	"image/jpeg"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/teleplay/teleplay/internal/media/ffmpeg"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

// standInVips makes a script the vips in PATH.
func standInVips(t *testing.T, dir, body string) *ffmpeg.Vips {
	t.Helper()
	if err := os.WriteFile(filepath.Join(dir, "vips"), []byte("#!/bin/sh\nPATH=/usr/bin:/bin\n"+body), 0o700); err != nil {
		t.Fatal(err)
	}
	t.Setenv("PATH", dir)
	return findVips(t)
}

func findVips(t *testing.T) *ffmpeg.Vips {
	t.Helper()
	v, err := ffmpeg.FindVips(ffmpeg.Options{Dir: t.TempDir()})
	if err != nil {
		t.Fatal(err)
	}
	return v
}

// printJPEG returns a command that prints a picture with one colour in each half.
func printJPEG(t *testing.T, left, right color.Color) string {
	picture := image.NewRGBA(image.Rect(0, 0, 32, 32))
	draw.Draw(picture, picture.Rect, image.NewUniform(right), image.Point{}, draw.Src)
	draw.Draw(picture, image.Rect(0, 0, 16, 32), image.NewUniform(left), image.Point{}, draw.Src)
	var b bytes.Buffer
	if err := jpeg.Encode(&b, picture, nil); err != nil {
		t.Fatal(err)
	}
	return "echo " + base64.StdEncoding.EncodeToString(b.Bytes()) + " | base64 -d\n"
}

// TestVipsGetsAFile: since version 8.16, vips cannot read a HEIC or AVIF from a pipe.
func TestVipsGetsAFile(t *testing.T) {
	v := standInVips(t, t.TempDir(), `[ -f /dev/stdin ] || { echo "source: bad seek" >&2; exit 1; }; cat`)
	for _, size := range []int{20, 3 << 20} {
		photo := "\x00\x00\x00\x18ftypheic" + strings.Repeat("photo", size/5)
		if got, err := v.Scale(t.Context(), strings.NewReader(photo), 64); err != nil || string(got) != photo {
			t.Errorf("vips has read %d of %d bytes, with the error %v", len(got), len(photo), err)
		}
	}
}

func TestRealVipsPassesTheTrial(t *testing.T) {
	needs.Program(t, "vips")
	if trial := findVips(t).Trial(t.Context()); trial != (ffmpeg.PhotoTrial{}) {
		t.Errorf("the trial has failed: %v", trial)
	}
}

func TestTrialOfVips(t *testing.T) {
	right := printJPEG(t, color.RGBA{R: 255, A: 255}, color.RGBA{B: 255, A: 255})
	for body, want := range map[string][2]bool{
		right:                                  {true, true},
		"grep -q ftypavif || exit 1\n" + right: {false, true},
		printJPEG(t, color.Black, color.Black): {false, false},
		"exit 0":                               {false, false},
	} {
		trial := standInVips(t, t.TempDir(), body).Trial(t.Context())
		if got := [2]bool{trial.HEIC == nil, trial.AVIF == nil}; got != want {
			t.Errorf("with %q, HEIC and AVIF work: %v, want %v", body, got, want)
		}
	}
}

func TestFingerprintsChangeWithThePrograms(t *testing.T) {
	fingerprintOf := func(path string) string { return find(t, ffmpeg.Options{Path: path}).Fingerprint() }
	one, other := standIn(t, "6.1", "", ""), standIn(t, "6.1", "", "")
	if before := fingerprintOf(one); fingerprintOf(one) != before || fingerprintOf(other) == before {
		t.Error("the fingerprint of ffmpeg must change if and only if it is another program")
	}

	dir, works := t.TempDir(), ffmpeg.PhotoTrial{}
	before := standInVips(t, dir, "exit 1").Fingerprint(works)
	if findVips(t).Fingerprint(works) != before {
		t.Error("the same vips has another fingerprint")
	}
	if findVips(t).Fingerprint(ffmpeg.PhotoTrial{HEIC: ffmpeg.ErrDamaged}) == before {
		t.Error("a vips has the same fingerprint with and without a library for HEIC")
	}
	if standInVips(t, dir, "exit 100").Fingerprint(works) == before {
		t.Error("a replaced vips has the same fingerprint")
	}
}
