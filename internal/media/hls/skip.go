package hls

import (
	"context"
	"encoding/binary"
	"io"

	"github.com/teleplay/teleplay/internal/media/facts"
	"github.com/teleplay/teleplay/internal/media/ffmpeg"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// SkipTo prepares a command that needs its film only from a film time on. file has the same bytes as its input.
//
// ffmpeg visits each moof of a fragmented MP4 before it seeks, and -use_mfra_for loses a moof after a seek. With ignidx it
// reads the moofs only as it needs them, but cannot seek. So it sees the earlier ones as one box free, and all offsets stay.
func SkipTo(c *ffmpeg.Command, file io.ReaderAt, f facts.Facts, from float64) error {
	if !f.Fragmented {
		return nil
	}
	skipped, found, err := facts.Skippable(file, c.Input.Size, from)
	if found {
		c.Before = append(c.Before, "-fflags", "+ignidx")
	}
	if skipped.Length > 0 {
		open, header := c.Input.Open, binary.BigEndian.AppendUint64([]byte("\x00\x00\x00\x01free"), uint64(skipped.Length))
		c.Input.Open = func(ctx context.Context, r teleplay.Range) (io.ReadCloser, error) {
			all, err := open(ctx, r)
			return &overwritten{all, header, skipped.Start - r.Start}, err
		}
	}
	return err
}

// overwritten reads other bytes at one place.
type overwritten struct {
	io.ReadCloser
	bytes []byte
	at    int64 // counts from the next byte to read
}

func (o *overwritten) Read(b []byte) (int, error) {
	n, err := o.ReadCloser.Read(b)
	if o.at < int64(n) && -o.at < int64(len(o.bytes)) {
		copy(b[max(o.at, 0):n], o.bytes[max(-o.at, 0):])
	}
	o.at -= int64(n)
	return n, err
}
