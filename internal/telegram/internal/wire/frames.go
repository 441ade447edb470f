// Package wire reads and writes the bytes of an MTProto connection: its obfuscation, its frames, their encryption,
// and the responses with file bytes. It replaces the parts of gotd that would copy these bytes.
package wire

import (
	"encoding/binary"
	"fmt"
	"io"
	"math/bits"
	"slices"
	"sync"

	"github.com/gotd/td/bin"
	"github.com/gotd/td/proto/codec"
)

// maxFrame is the length in bytes of the longest MTProto frame that gotd accepts.
const maxFrame = 1 << 24

// FramePool reuses memory for received MTProto frames. When a PartDecoder has passed on its file bytes, it gives
// their memory to the FramePool: the frame from a Bypass, or else gotd's copy of the response. A later frame of similar
// size is read into it. Other frames are not reused, because gotd does not report when it has finished with them.
// The zero value is ready, and any goroutine may call all methods.
type FramePool struct {
	sizes [bits.UintSize + 1]sync.Pool // unused buffers (*[]byte); index i holds those whose capacity, written in binary, has i digits
}

// get returns a buffer of n bytes, whose content is undefined.
func (p *FramePool) get(n int) []byte {
	if p, ok := p.sizes[bits.Len(uint(n))].Get().(*[]byte); ok && cap(*p) >= n {
		return (*p)[:n]
	}
	return slices.Grow([]byte(nil), n)[:n] // unlike make, this rounds the capacity up, so that a frame with more padding fits too
}

// put keeps the buffer b for reuse. The caller must not use b any more.
func (p *FramePool) put(b []byte) {
	p.sizes[bits.Len(uint(cap(b)))].Put(&b)
}

// LargeFrames has the functions that see the frames with file bytes pass. Each may be nil.
type LargeFrames struct {
	// Read fills b with a frame of at least minReadFrame bytes, in place of io.ReadFull.
	Read func(r io.Reader, b []byte) error
	// Pace is called again and again while a frame of at least minPacedFrame bytes is written. It waits until the next
	// bytes may be sent, and returns how many of the remaining n.
	Pace func(n int) int
}

const minReadFrame, minPacedFrame = 1 << 10, 16 << 10

// pacedWriter writes in the pieces that pace allows.
type pacedWriter struct {
	io.Writer
	pace  func(n int) int
	flush func() error
}

func (w pacedWriter) Write(b []byte) (written int, err error) {
	if len(b) < minPacedFrame {
		return w.Writer.Write(b)
	}
	for written < len(b) && err == nil {
		var n int
		n, err = w.Writer.Write(b[written:][:w.pace(len(b)-written)])
		written += n
		if err == nil {
			err = w.flush()
		}
	}
	return written, err
}

// frameCodec reads and writes the frames of MTProto's intermediate transport. Received frames are
// read into memory from the FramePool.
type frameCodec struct {
	codec.TaggedCodec
	padded bool // whether received frames may end with up to 15 bytes of padding
	frames *FramePool
	large  *LargeFrames
	flush  func() error // sends the written frames, which are buffered until then
}

func (c frameCodec) Write(w io.Writer, b *bin.Buffer) error {
	if c.large.Pace != nil {
		w = pacedWriter{w, c.large.Pace, c.flush}
	}
	if err := c.TaggedCodec.Write(w, b); err != nil {
		return err
	}
	return c.flush()
}

// Read reads one frame into b. A frame of only four bytes contains an error code of the server,
// which Read returns as an error.
func (c frameCodec) Read(r io.Reader, b *bin.Buffer) error {
	b.ResetN(bin.Word)
	if _, err := io.ReadFull(r, b.Buf); err != nil {
		return fmt.Errorf("read the length of a frame from Telegram: %w", err)
	}
	n := int(binary.LittleEndian.Uint32(b.Buf))
	if n <= 0 || n > maxFrame {
		return fmt.Errorf("received a frame with an invalid length of %d bytes", n)
	}
	b.Buf = c.frames.get(n)
	var err error
	if c.large.Read != nil && n >= minReadFrame {
		err = c.large.Read(r, b.Buf)
	} else {
		_, err = io.ReadFull(r, b.Buf)
	}
	if err != nil {
		return fmt.Errorf("read a frame from Telegram: %w", err)
	}
	if c.padded {
		b.Buf = withoutPadding(b.Buf)
	}
	if len(b.Buf) == bin.Word {
		code, err := b.Int32()
		if err != nil {
			return err
		}
		return &codec.ProtocolErr{Code: -code}
	}
	return nil
}

// withoutPadding returns a frame without its padding of up to 15 bytes. The frame does not say how long
// the padding is, but the encrypted data of a message consists of whole AES blocks, an unencrypted
// message contains its length, and an error code has four bytes.
func withoutPadding(b []byte) []byte {
	const plainHeader = 8 + 8 + 4 // bytes of key id 0, message id and length, which come before an unencrypted message
	n := len(b)
	switch {
	case n < frameHeader:
		n = min(n, bin.Word)
	case binary.LittleEndian.Uint64(b) == 0:
		n = plainHeader + int(min(binary.LittleEndian.Uint32(b[plainHeader-4:]), maxFrame))
	default:
		n -= (n - frameHeader) % aesBlock
	}
	return b[:min(n, len(b))]
}
