package wire

import (
	"encoding/binary"
	"fmt"

	"github.com/gotd/td/bin"
	"github.com/gotd/td/tg"

	"github.com/teleplay/teleplay/internal/telegram/internal/errpolicy"
)

// PartDecoder decodes Telegram's response to one upload.getFile. It passes the file bytes on
// without copying them, and only if the whole response is valid.
type PartDecoder struct {
	Length int            // expected number of file bytes; if the response has another number, Decode returns errpolicy.ErrLength
	Put    func(b []byte) // receives the file bytes in b, which are valid only until Put returns
	Frames *FramePool     // gets the memory of the response afterwards
}

// TypeName returns the only type of response that Decode accepts.
func (*PartDecoder) TypeName() string { return "upload.file" }

// Decode decodes the response in b and passes its file bytes to Put. It returns an error if b
// contains anything after the response. Nobody else may use the memory of b, because Decode gives
// it away for reuse. Decode may run long after the request has timed out.
func (p *PartDecoder) Decode(b *bin.Buffer) error { return p.decodeIn(b.Buf, b) }

// decodeIn is Decode for a response that lies in a larger piece of memory. On success, the FramePool gets all of that memory.
func (p *PartDecoder) decodeIn(memory []byte, b *bin.Buffer) error {
	switch id, err := b.PeekID(); {
	case err != nil:
		return fmt.Errorf("%w: the response has only %d bytes", errpolicy.ErrMalformed, b.Len())
	case id == tg.UploadFileCDNRedirectTypeID:
		return errpolicy.ErrCDN
	case id != tg.UploadFileTypeID:
		return fmt.Errorf("%w: the response has the unexpected type %#x", errpolicy.ErrMalformed, id)
	}
	b.Skip(bin.Word)
	if _, err := tg.DecodeStorageFileType(b); err != nil {
		return fmt.Errorf("%w: no valid file type in Telegram's response: %w", errpolicy.ErrMalformed, err)
	}
	if _, err := b.Int(); err != nil {
		return fmt.Errorf("%w: no valid modification time in Telegram's response: %w", errpolicy.ErrMalformed, err)
	}
	got, err := decodeBytes(b.Buf)
	if err != nil {
		return err
	}
	if len(got) != p.Length {
		return fmt.Errorf("%w: received %d bytes, expected %d", errpolicy.ErrLength, len(got), p.Length)
	}
	p.Put(got)
	p.Frames.put(memory)
	return nil
}

// decodeBytes decodes a value of type bytes in TL, the format of Telegram's messages. The value
// must fill all of b. It begins with the length of its data: one byte if the length is below 254,
// otherwise the byte 254 and three more bytes. After the data, padding follows up to a multiple of
// four bytes.
func decodeBytes(b []byte) ([]byte, error) {
	head, n := 1, 0
	switch {
	case len(b) < bin.Word:
		return nil, fmt.Errorf("%w: only %d bytes remain for the file bytes and their length", errpolicy.ErrMalformed, len(b))
	case b[0] < 254:
		n = int(b[0])
	case b[0] == 254:
		head, n = bin.Word, int(binary.LittleEndian.Uint32(b)>>8)
	default:
		return nil, fmt.Errorf("%w: the length of the file bytes begins with the invalid byte %d", errpolicy.ErrMalformed, b[0])
	}
	end := head + n
	if padded := (end + bin.Word - 1) / bin.Word * bin.Word; len(b) != padded {
		return nil, fmt.Errorf("%w: the response says that it has %d file bytes, but that does not fit the remaining %d bytes",
			errpolicy.ErrMalformed, n, len(b))
	}
	return b[head:end], nil
}
