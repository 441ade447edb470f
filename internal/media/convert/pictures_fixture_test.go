package convert

import (
	"bytes"
	"context"
	"image"
	"image/jpeg"
	"io"
	"os"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/teleplay/teleplay/internal/media/ffmpeg"
	"github.com/teleplay/teleplay/internal/media/seekable"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/internal/testkit/clips"
	"github.com/teleplay/teleplay/internal/testkit/needs"
)

var picturePrograms = sync.OnceValues(func() (*ffmpeg.Programs, error) { return ffmpeg.Find(context.Background(), ffmpeg.Options{}) })

// pictureNode is a Service with the real ffmpeg and one film. It has no reader for viewers, so using one panics.
type pictureNode struct {
	*Service
	t     *testing.T
	file  teleplay.File
	has   func(offset int64) bool // says which bytes are in the cache; nil = all
	fails error                   // the error of ffmpeg's downloads

	processes, downloaded atomic.Int64
}

func newPictureNode(t *testing.T, film []byte) *pictureNode {
	t.Helper()
	needs.Program(t, "ffmpeg")
	programs, err := picturePrograms()
	if err != nil {
		t.Fatal(err)
	}
	n := &pictureNode{t: t, file: teleplay.File{ID: 1, Message: 1, Size: int64(len(film))}}
	const block = 4 << 10
	n.Service = Open(Options{
		Dir: t.TempDir(), Abilities: programs.Abilities,
		Start: func(ctx context.Context, c ffmpeg.Command) (io.ReadCloser, error) {
			n.processes.Add(1)
			return programs.Start(ctx, c)
		},
		Background: func(_ context.Context, f teleplay.File) *seekable.File {
			return seekable.New(f, func(p []byte, offset int64) (int, error) {
				if n.fails != nil && n.processes.Load() > 0 {
					return 0, n.fails
				}
				n.downloaded.Add(int64(len(p)))
				return copy(p, film[offset:]), nil
			})
		},
		Cached: func(_ context.Context, f teleplay.File) *seekable.File {
			return seekable.New(f, func(p []byte, offset int64) (int, error) {
				if n.has != nil && !n.has(offset) {
					return 0, seekable.ErrNotCached
				}
				return copy(p[:min(int64(len(p)), block-offset%block)], film[offset:]), nil
			})
		},
	})
	t.Cleanup(n.Close)
	return n
}

// picture returns nil if the answer has no bytes.
func (n *pictureNode) picture(r Request) image.Image {
	n.t.Helper()
	r.File, r.Background = n.file, r.Kind == Frame
	response, err := n.Get(n.t.Context(), r)
	if err != nil {
		n.t.Fatalf("%s at %v s: %v", r.Kind, r.Time, err)
	}
	defer response.Body.Close()
	if response.Size == 0 {
		return nil
	}
	picture, err := jpeg.Decode(response.Body)
	if err != nil {
		n.t.Fatal(err)
	}
	return picture
}

// pictureClip makes a film from a graph of filters.
func pictureClip(t *testing.T, name, graph, args string) []byte {
	t.Helper()
	b, err := os.ReadFile(clips.Encode(t, name, strings.Fields("-f lavfi -i "+graph+" -c:v libx264 -preset ultrafast "+args)...))
	if err != nil {
		t.Fatal(err)
	}
	return b
}

// turnedClockwise returns an MP4 whose picture a player turns by 90 degrees. Each version of ffmpeg has another option for that.
func turnedClockwise(mp4 []byte) []byte {
	mp4 = bytes.Clone(mp4)
	copy(mp4[bytes.LastIndex(mp4, []byte("tkhd"))+44:], "\x00\x00\x00\x00\x00\x01\x00\x00\x00\x00\x00\x00\xff\xff\x00\x00\x00\x00\x00\x00")
	return mp4
}

// colourAt returns red, green and blue from 0 to 255 at a place, whose coordinates are from 0 to 1.
func colourAt(picture image.Image, x, y float64) [3]int {
	size := picture.Bounds().Size()
	r, g, b, _ := picture.At(int(x*float64(size.X)), int(y*float64(size.Y))).RGBA()
	return [3]int{int(r >> 8), int(g >> 8), int(b >> 8)}
}
