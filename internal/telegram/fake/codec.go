package fake

import (
	"bufio"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
)

// headRoom and tailRoom are how many bytes a transport may add before and after a payload. The
// buffers of encrypted messages have room for both, so the frame is built around the payload
// without copying it.
const (
	headRoom = 8 // bytes for the length and the frame number before the payload, in the full transport
	tailRoom = 4 // bytes for the CRC-32 after the payload, in the full transport
	maxFrame = 16 << 20
)

// codec reads and writes the frames of one MTProto transport
// (core.telegram.org/mtproto/mtproto-transports). Only the goroutine that reads from the connection
// calls read, and only the one that writes calls seal.
type codec interface {
	// read returns the payload of the next frame in a new buffer, without the transport's padding.
	// It ignores a client's request for a quick acknowledgment (quick ack); clients can do without
	// one.
	read(r *bufio.Reader) ([]byte, error)
	// seal returns the frame for a payload: it adds the transport's header and trailer, but
	// encrypts nothing. buf has headRoom free bytes and then the payload. The frame may share the
	// memory of buf.
	seal(buf []byte) []byte
}

var errFrame = errors.New("malformed MTProto frame")

// detectTransport finds the MTProto transport of a connection from the first bytes that the client
// sends. 0xef, 0xeeeeeeee and 0xdddddddd are the tags of three transports. In the full transport,
// the second four bytes are 0, the number of the first frame. Everything else is the 64-byte header
// of an obfuscated connection; then detectTransport also returns the two ciphers.
func detectTransport(r *bufio.Reader) (codec, *obfuscation, error) {
	first, err := r.Peek(1)
	if err != nil {
		return nil, nil, err
	}
	if first[0] == 0xef {
		_, _ = r.Discard(1)
		return abridged{}, nil, nil
	}
	head, err := r.Peek(8)
	if err != nil {
		return nil, nil, err
	}
	if c := codecByTag([4]byte(head[:4])); c != nil {
		_, _ = r.Discard(4)
		return c, nil, nil
	}
	if binary.LittleEndian.Uint32(head[4:]) == 0 {
		return &full{}, nil, nil
	}
	return deobfuscate(r)
}

// codecByTag returns the MTProto transport with the given tag of four equal bytes, or nil if there
// is none.
func codecByTag(tag [4]byte) codec {
	switch binary.LittleEndian.Uint32(tag[:]) {
	case 0xefefefef:
		return abridged{}
	case 0xeeeeeeee:
		return intermediate{}
	case 0xdddddddd:
		return intermediate{padded: true}
	}
	return nil
}

func readPayload(r *bufio.Reader, n int) ([]byte, error) {
	if n <= 0 || n > maxFrame {
		return nil, fmt.Errorf("%w: the frame's length cannot be %d", errFrame, n)
	}
	b := make([]byte, n)
	_, err := io.ReadFull(r, b)
	return b, err
}

// abridged is the MTProto transport whose frames start with their length in 4-byte words: one byte
// if the length is below 127, otherwise 0x7f and three bytes.
type abridged struct{}

func (abridged) read(r *bufio.Reader) ([]byte, error) {
	first, err := r.ReadByte()
	if err != nil {
		return nil, err
	}
	words := int(first & 0x7f)
	if words == 0x7f {
		var b [4]byte
		if _, err := io.ReadFull(r, b[:3]); err != nil {
			return nil, err
		}
		words = int(binary.LittleEndian.Uint32(b[:]))
	}
	return readPayload(r, words*4)
}

func (abridged) seal(buf []byte) []byte {
	words := (len(buf) - headRoom) / 4
	if words < 0x7f {
		buf[headRoom-1] = byte(words)
		return buf[headRoom-1:]
	}
	binary.LittleEndian.PutUint32(buf[headRoom-4:], uint32(words)<<8|0x7f)
	return buf[headRoom-4:]
}

// intermediate is the MTProto transport whose frames start with their length in bytes, a 32-bit
// number. If the client sets the highest bit of this number, it asks for a quick acknowledgment.
type intermediate struct{ padded bool }

func (c intermediate) read(r *bufio.Reader) ([]byte, error) {
	var b [4]byte
	if _, err := io.ReadFull(r, b[:]); err != nil {
		return nil, err
	}
	payload, err := readPayload(r, int(binary.LittleEndian.Uint32(b[:])&^(1<<31)))
	if c.padded {
		payload = trimPadding(payload)
	}
	return payload, err
}

// trimPadding removes the up to 15 padding bytes at the end of a padded frame. It knows where the
// message ends, because an unencrypted message contains its length and an encrypted one consists of
// whole AES blocks.
func trimPadding(payload []byte) []byte {
	if len(payload) < 24 {
		return payload
	}
	n := 24 + (len(payload)-24)/16*16
	if binary.LittleEndian.Uint64(payload) == 0 {
		n = 20 + int(binary.LittleEndian.Uint32(payload[16:]))
	}
	if pad := len(payload) - n; pad < 0 || pad > 15 {
		return payload
	}
	return payload[:n]
}

// seal adds 0–3 bytes of padding if the transport is padded. The transport allows 15, but gotd's
// client removes at most 3. The padding is a copy of some of the payload's last bytes, which are
// random enough.
func (c intermediate) seal(buf []byte) []byte {
	if payload := buf[headRoom:]; c.padded && len(payload) > 4 {
		last := payload[len(payload)-4:]
		buf = append(buf, last[:last[3]&3]...)
	}
	binary.LittleEndian.PutUint32(buf[headRoom-4:], uint32(len(buf)-headRoom))
	return buf[headRoom-4:]
}

// full is the MTProto transport whose frames consist of length, frame number, payload and a CRC-32
// of all three. In each direction, frame numbers start at 0.
type full struct{ received, sent uint32 }

func (f *full) read(r *bufio.Reader) ([]byte, error) {
	head, err := r.Peek(4)
	if err != nil {
		return nil, err
	}
	b, err := readPayload(r, int(binary.LittleEndian.Uint32(head)))
	if err != nil {
		return nil, err
	}
	if len(b) <= 12 {
		return nil, fmt.Errorf("%w: the frame's length cannot be %d", errFrame, len(b))
	}
	body := len(b) - 4
	if n := binary.LittleEndian.Uint32(b[4:]); n != f.received {
		return nil, fmt.Errorf("%w: the frame has number %d instead of %d", errFrame, n, f.received)
	}
	if crc32.ChecksumIEEE(b[:body]) != binary.LittleEndian.Uint32(b[body:]) {
		return nil, fmt.Errorf("%w: the frame's CRC-32 checksum is wrong", errFrame)
	}
	f.received++
	return b[8:body], nil
}

func (f *full) seal(buf []byte) []byte {
	binary.LittleEndian.PutUint32(buf, uint32(len(buf)+4))
	binary.LittleEndian.PutUint32(buf[4:], f.sent)
	f.sent++
	return binary.LittleEndian.AppendUint32(buf, crc32.ChecksumIEEE(buf))
}
