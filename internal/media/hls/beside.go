package hls

import (
	"context"
	"fmt"
	"io"
	"slices"

	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/media/ffmpeg"
	"github.com/teleplay/teleplay/internal/media/rawsound"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// SoundInput returns the version's sound file as the input that a Starter adds. file has the same bytes as in.
func (f *Film) SoundInput(in ffmpeg.Input, file io.ReaderAt, sound facts.Facts, from float64) ffmpeg.Beside {
	// A decoder needs some frames to settle. Silence can only continue a sound of which it has got the end.
	const margin = 1.0
	if sound.Duration > 0 && sound.Container != "aac" { // ffprobe guesses the length of AAC
		from = min(from, sound.Duration-margin)
	}
	from -= margin
	start := sound.Start          // the file's own clock at film time 0
	if sound.Container == "mkv" { // a later start is the delay of the track
		start = min(start, f.facts.Start)
	}
	if from > 0 && slices.Contains([]string{"ac3", "eac3", "dts"}, sound.Container) {
		if offset, at := rawsound.Seek(file, in.Size, from); offset > 0 {
			in, start, from = withoutHead(in, offset), -at, 0
		}
	}
	before := []string{"-itsoffset", fmt.Sprintf("%.6f", 0-start)}
	if from > 0 {
		before = append(before, "-seek_timestamp", "1", "-noaccurate_seek", "-ss", fmt.Sprintf("%.6f", from+start))
	}
	return ffmpeg.Beside{Input: in, Before: before}
}

// withoutHead returns an input without its first bytes.
func withoutHead(in ffmpeg.Input, offset int64) ffmpeg.Input {
	open := in.Open
	in.Size -= offset
	in.Open = func(ctx context.Context, r teleplay.Range) (io.ReadCloser, error) {
		return open(ctx, teleplay.Range{Start: r.Start + offset, Length: r.Length})
	}
	return in
}
