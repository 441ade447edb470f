package ffmpeg_test

import (
	"context"
	"errors"
	"io"
	"strings"
	"testing"

	"github.com/teleplay/teleplay"
	"github.com/teleplay/teleplay/internal/ffmpeg"
)

func TestBothProgramsReadTheInput(t *testing.T) {
	in := inputOf(film(t))
	out, err := run(t, programs(t), ffmpeg.Command{Probe: true, Input: in, After: strings.Fields("-show_entries stream=width -of csv")})
	if out != "stream,160\n" || err != nil {
		t.Errorf("ffprobe printed %q, %v", out, err)
	}
	in.Container = "mkv"
	if out, err := run(t, programs(t), listPackets(in)); strings.Count(out, "\n0,") != 300 || err != nil {
		t.Errorf("ffmpeg read %d of 300 frames, %v", strings.Count(out, "\n0,"), err)
	}
}

func TestFailureOfTheInputIsReturnedUnchanged(t *testing.T) {
	floodWait := teleplay.Fail(teleplay.ErrUnavailable, "flood_wait", "wait")
	whole := inputOf(film(t))
	in := whole
	in.Open = func(ctx context.Context, r teleplay.Range) (io.ReadCloser, error) {
		if r.Start >= 2<<20 {
			return nil, floodWait
		}
		return whole.Open(ctx, r)
	}
	if _, err := run(t, programs(t), listPackets(in)); err != floodWait {
		t.Errorf("got %v, want the input's error", err)
	}
}

func TestReadLimit(t *testing.T) {
	in := inputOf(film(t))
	in.MaxBytes = 1 << 20
	out, err := run(t, programs(t), listPackets(in))
	if frames := strings.Count(out, "\n0,"); !errors.Is(err, ffmpeg.ErrReadLimit) || frames > 52 {
		t.Errorf("got %d frames of 21,600 bytes and %v, want at most 1 MiB and ErrReadLimit", frames, err)
	}
}
