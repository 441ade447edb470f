// Package longfilm draws the long film of the tour, a day at sea with a clock, and writes it as an MP4 file. It needs no encoder,
// because H.264 can store pixels as they are. So the file has no padding: a player needs all its bytes.
package longfilm

import (
	"bufio"
	"context"
	"errors"
	"os"
)

// The length in seconds and the size of the tour's film.
const Seconds, Width, Height = 30 * 60, 640, 360

const (
	frameRate   = 12
	keyInterval = 2 * frameRate // frames from one key frame to the next
)

// Write writes the first seconds of the film into a new file, with its index at the beginning.
func Write(ctx context.Context, path string, seconds int) (err error) {
	file, err := os.Create(path)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, file.Close()) }()
	sizes := make([]uint32, seconds*frameRate)
	out := bufio.NewWriterSize(file, 1<<20)
	out.Write(header(sizes)) // reserves its place; Flush reports errors
	s, e := newScene(Width, rows*blockSize), encoder{}
	for n := range sizes {
		var frame []byte
		if n%keyInterval == 0 {
			s.drawAll(n)
			frame = e.keyFrame(s.picture)
		} else {
			frame = e.changes(s.picture, s.drawChanges(n))
		}
		sizes[n] = uint32(len(frame))
		if _, err := out.Write(frame); err != nil || ctx.Err() != nil {
			return errors.Join(err, ctx.Err())
		}
	}
	if err := out.Flush(); err != nil {
		return err
	}
	_, err = file.WriteAt(header(sizes), 0)
	return err
}
