package wire

import (
	"bytes"
	"errors"
	"testing"
	"testing/iotest"

	"github.com/gotd/td/bin"
	"github.com/gotd/td/proto"
	"github.com/gotd/td/proto/codec"
)

// TestFrameCodecSameAsGotd: frameCodec reads the same frames as gotd's codec, rejects the same
// invalid ones, and returns the same error codes of the server.
func TestFrameCodecSameAsGotd(t *testing.T) {
	stream := func(length int, rest ...byte) []byte {
		var b bin.Buffer
		b.PutInt(length)
		return append(b.Buf, rest...)
	}
	for name, s := range map[string][]byte{
		"nothing":       nil,
		"half a length": {8, 0},
		"no bytes":      stream(0),
		"negative":      stream(-8, 1, 2, 3, 4, 5, 6, 7, 8),
		"too long":      stream(1<<24 + 1),
		"cut off":       stream(8, 1, 2, 3, 4),
		"error −404":    stream(4, 0x6c, 0xfe, 0xff, 0xff),
		"error −429":    stream(4, 0x53, 0xfe, 0xff, 0xff),
		"one frame":     stream(8, 1, 2, 3, 4, 5, 6, 7, 8),
		"and more":      stream(8, 1, 2, 3, 4, 5, 6, 7, 8, 9),
	} {
		var want, got bin.Buffer
		refused := codec.Intermediate{}.Read(bytes.NewReader(s), &want)
		f := new(FramePool)
		f.put(bytes.Repeat([]byte{0xff}, 15)) // memory with old content, which must not be visible in the frame that is read into it
		left := bytes.NewReader(s)
		err := frameCodec{large: new(LargeFrames), frames: f}.Read(iotest.OneByteReader(left), &got)
		if (err == nil) != (refused == nil) {
			t.Errorf("stream %q: frameCodec returned error %v, gotd returns %v", name, err, refused)
			continue
		}
		var theirs, ours *codec.ProtocolErr
		if errors.As(refused, &theirs) && (!errors.As(err, &ours) || *ours != *theirs) {
			t.Errorf("stream %q: frameCodec returned error %v, gotd returns %v", name, err, refused)
		}
		if err == nil && (!bytes.Equal(got.Buf, want.Buf) || left.Len() != len(s)-12) {
			t.Errorf("stream %q: frameCodec read the frame %v and left %d bytes in the stream, gotd reads the frame %v", name, got.Buf, left.Len(), want.Buf)
		}
	}
}

func TestFramePoolSizes(t *testing.T) {
	var f FramePool
	for _, n := range []int{0, 1, 15, 16, 17, 524288, 524287, 524289, 16, 1 << 20} {
		for _, given := range []int{n - 1, n, n + 1} {
			if given >= 0 {
				f.put(make([]byte, given))
			}
		}
		if b := f.get(n); len(b) != n {
			t.Errorf("the frame pool returned a buffer of %d bytes, want %d", len(b), n)
		}
	}
}

// TestGotdCopiesResponses: gotd copies each response out of its frame. If it did not, PartDecoder
// could not put the memory of a decoded response into the frame pool.
func TestGotdCopiesResponses(t *testing.T) {
	body := bytes.Repeat([]byte{1}, 64)
	var result bin.Buffer
	if err := result.Encode(&proto.Result{RequestMessageID: 9, Result: body}); err != nil {
		t.Fatal(err)
	}
	frame := bytes.Clone(result.Buf)
	var r proto.Result
	if err := r.Decode(&bin.Buffer{Buf: frame}); err != nil {
		t.Fatal(err)
	}
	clear(frame)
	if !bytes.Equal(r.Result, body) {
		t.Error("gotd decoded a response without copying it, want a copy, because PartDecoder gives the memory away for reuse")
	}
}

// TestPaddedFrames reads frames with up to 15 bytes of padding, which gotd's own codec cannot do.
func TestPaddedFrames(t *testing.T) {
	encrypted := bytes.Repeat([]byte{7}, frameHeader+5*aesBlock)
	plain := append(make([]byte, 16), 8, 0, 0, 0, 1, 2, 3, 4, 5, 6, 7, 8)
	for pad := range 16 {
		for name, message := range map[string][]byte{"encrypted": encrypted, "unencrypted": plain, "error": {0x6c, 0xfe, 0xff, 0xff}} {
			var stream, got bin.Buffer
			stream.PutInt(len(message) + pad)
			stream.Put(message)
			stream.Put(bytes.Repeat([]byte{9}, pad))
			err := frameCodec{large: new(LargeFrames), frames: new(FramePool), padded: true}.Read(&stream, &got)
			var code *codec.ProtocolErr
			if len(message) == 4 {
				if !errors.As(err, &code) || code.Code != 404 {
					t.Errorf("frame of the kind %q with %d bytes of padding: Read returned error %v, want transport error 404", name, pad, err)
				}
			} else if err != nil || !bytes.Equal(got.Buf, message) {
				t.Errorf("frame of the kind %q with %d bytes of padding: Read returned %d bytes and error %v, want the message of %d bytes",
					name, pad, len(got.Buf), err, len(message))
			}
		}
	}
}
