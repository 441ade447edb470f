package doctor

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"runtime"

	"github.com/teleplay/teleplay/internal/media/ffmpeg"
)

// checkFFmpeg reports what this node can convert. A node works without ffmpeg, so only a wrong FFMPEG_PATH is a fault.
func (d *doctor) checkFFmpeg(ctx context.Context) {
	warn := func(text, cure string) { d.warn("ffmpeg", text, cure) }
	path := cmp.Or(string(d.settings.FFmpegPath), d.service.FFmpeg())
	if path == "" && d.service.Home != "" {
		warn("the service has no ffmpeg of its own, and does not use your PATH",
			"put ffmpeg.exe and ffprobe.exe beside teleplay.exe, and run: teleplay service install")
		return
	}
	programs, err := ffmpeg.Find(ctx, ffmpeg.Options{Path: path, Private: d.settings.PrivatePaths()})
	switch {
	case ctx.Err() != nil:
		return
	case errors.Is(err, ffmpeg.ErrOff):
		d.ok("ffmpeg", "FFMPEG_PATH is off, so this node converts no films")
		return
	case errors.Is(err, ffmpeg.ErrMissing):
		warn("ffmpeg is not installed, so this node cannot convert films that a device does not play",
			"install the package ffmpeg and restart the node, or set FFMPEG_PATH=off")
		return
	case err != nil && d.settings.FFmpegPath == "":
		warn(err.Error(), "")
		return
	case err != nil:
		d.fault("ffmpeg", err.Error(), "")
		return
	}
	defer d.reportUnconfined("ffmpeg", programs.Unconfined())
	found := fmt.Sprintf("ffmpeg %s (%s) converts sound and containers", programs.Abilities().Version, programs.Path())
	limit := d.settings.PictureLimit()
	if limit != nil && *limit == 0 {
		d.ok("ffmpeg", found+", but no pictures, because CONVERT_PICTURES is 0")
		return
	}
	a := programs.Trial(ctx)
	if ctx.Err() != nil {
		return
	}
	if a.Speed == 0 {
		warn(found+", but no pictures, because it has no H.264 encoder that works", "install an ffmpeg with libx264; on Fedora, that of RPM Fusion")
	} else {
		if limit == nil {
			limit = new(a.Pictures())
		}
		d.ok("ffmpeg", fmt.Sprintf("%s, and pictures with %s: 1080p at %.1f times real time, %d at once", found, a.Encoder, a.Speed, *limit))
	}
	if a.OnlyUnconfined != "" {
		warn("the encoder "+a.OnlyUnconfined+" is not used, because it works only outside the sandbox that keeps ffmpeg from the node's data",
			"use the ffmpeg and the driver of your distribution, without a wrapper script")
	}
	if a.CardProblem != "" {
		d.ok("ffmpeg", "the graphics card is not used: "+a.CardProblem)
	}
	if a.Speed > 0 && !a.ToneMap {
		warn("this ffmpeg lacks the filter zscale, so it cannot convert HDR pictures to SDR",
			`install an ffmpeg with libzimg; with Homebrew, install ffmpeg-full, and set FFMPEG_PATH to what "echo $(brew --prefix ffmpeg-full)/bin" prints`)
	}
}

// reportUnconfined reports why a program is not confined, if it is not. Only on Linux can the operator change that.
func (d *doctor) reportUnconfined(program string, why error) {
	if why == nil {
		return
	}
	text := fmt.Sprintf("%s runs without a sandbox, so a file that exploits it could read the node's data: %v", program, why)
	if runtime.GOOS != "linux" {
		d.ok(program, text)
		return
	}
	d.warn(program, text, "use Linux 5.13 or newer with landlock in its boot option lsm, Docker 23 or newer, and a program that is no snap")
}

// checkVips reports whether this node can show the photos of iPhones. Many households have none, so it warns only
// about a vips that is installed and fails.
func (d *doctor) checkVips(ctx context.Context) {
	vips, err := ffmpeg.FindVips(ffmpeg.Options{Path: string(d.settings.FFmpegPath), Private: d.settings.PrivatePaths()})
	if errors.Is(err, ffmpeg.ErrNoVips) {
		d.ok("vips", "vips is not installed, so this node converts no HEIC photos; the package libvips-tools has it")
	}
	if err != nil {
		return
	}
	warn := func(format string, err error, library string) {
		d.warn("vips", fmt.Sprintf("%s cannot convert %s photos: %v", vips.Path(), format, err),
			"install a vips with libheif and "+library+", and restart the node")
	}
	defer d.reportUnconfined("vips", vips.Unconfined())
	trial := vips.Trial(ctx)
	if ctx.Err() != nil {
		return
	}
	if trial.HEIC != nil {
		warn("HEIC", trial.HEIC, "its decoder for HEVC (libheif-plugin-libde265 on Debian and Ubuntu, libheif-freeworld of RPM Fusion on Fedora)")
	}
	if trial.AVIF != nil {
		warn("AVIF", trial.AVIF, "its decoder for AV1 (libheif-plugin-dav1d on Debian and Ubuntu)")
	}
	if trial.HEIC == nil && trial.AVIF == nil {
		d.ok("vips", vips.Path()+" converts photos, such as HEIC and AVIF")
	}
}
