package wire

import (
	"bytes"
	"context"
	"encoding/binary"
	"slices"
	"sync"

	"github.com/gotd/td/bin"
	"github.com/gotd/td/crypto"
	"github.com/gotd/td/mtproto"
	"github.com/gotd/td/proto"
	"github.com/gotd/td/tg"
)

// A message with a response begins with the type rpc_result and the id of the request. The response's own type follows.
const resultHeader = bin.Word + 8

// Bypass takes file bytes from their frame to their PartDecoder. gotd would copy them, which doubles the garbage of a download.
//
// gotd gets the message with a placeholder. It still checks and acknowledges the message, and the PartDecoder runs only if
// gotd has accepted it. A compressed response goes through gotd as a whole. The zero value is ready.
type Bypass struct {
	mu    sync.Mutex
	calls []*partCall // those that wait in Invoke
}

// partCall is a request for file bytes, and the decoder of its response. Bypass.mu guards the fields from id on.
type partCall struct {
	bin.Encoder
	bypass  *Bypass
	decoder *PartDecoder

	id   requestID
	held heldResponse // zero = none is held
}

// heldResponse is a response that lies in a frame. memory is the part of that frame which belongs to nobody else.
type heldResponse struct{ frame, memory, response []byte }

type requestID struct{ session, message int64 }

// Invoke sends any request on a connection that has the Cipher of this Bypass.
func (p *Bypass) Invoke(ctx context.Context, conn tg.Invoker, request bin.Encoder, response bin.Decoder) error {
	decoder, ok := response.(*PartDecoder)
	if !ok {
		return conn.Invoke(ctx, request, response)
	}
	call := &partCall{Encoder: request, bypass: p, decoder: decoder}
	p.mu.Lock()
	p.calls = append(p.calls, call)
	p.mu.Unlock()
	defer func() {
		p.mu.Lock()
		defer p.mu.Unlock()
		p.calls = slices.DeleteFunc(p.calls, func(other *partCall) bool { return other == call })
	}()
	return conn.Invoke(ctx, call, call)
}

// hold gives the file response in a message to the call that waits for it, and returns the message with a placeholder.
// If no call waits, or if the call has a response already, it returns the message as it is.
func (p *Bypass) hold(session int64, frame, memory, message []byte) []byte {
	id := requestID{session, int64(binary.LittleEndian.Uint64(message[bin.Word:]))}
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, call := range p.calls {
		if call.id == id && call.held.frame == nil {
			call.held = heldResponse{frame, memory, message[resultHeader:]}
			return slices.Concat(message[:resultHeader], placeholder(frame)) // gotd must keep nothing of a frame that will be reused
		}
	}
	return message
}

// Decode decodes the held response if b is its placeholder, and otherwise b.
func (c *partCall) Decode(b *bin.Buffer) error {
	c.bypass.mu.Lock()
	held := c.held
	c.held = heldResponse{}
	c.bypass.mu.Unlock()
	if held.frame == nil || !bytes.Equal(b.Buf, placeholder(held.frame)) {
		return c.decoder.Decode(b)
	}
	return c.decoder.decodeIn(held.memory, &bin.Buffer{Buf: held.response})
}

// Cipher adds the Bypass to a cipher. The connection must not compress its requests, or Encrypt would not see the partCall.
func (p *Bypass) Cipher(c Cipher) mtproto.Cipher { return bypassCipher{c, p} }

type bypassCipher struct {
	cipher Cipher
	bypass *Bypass
}

func (c bypassCipher) Encrypt(key crypto.AuthKey, data crypto.EncryptedMessageData, b *bin.Buffer) error {
	if call, ok := data.Message.(*partCall); ok {
		c.bypass.mu.Lock()
		call.id = requestID{data.SessionID, data.MessageID}
		c.bypass.mu.Unlock()
	}
	return c.cipher.Encrypt(key, data, b)
}

func (c bypassCipher) DecryptFromBuffer(key crypto.AuthKey, b *bin.Buffer) (*crypto.EncryptedMessageData, error) {
	frame := b.Buf
	m, err := c.cipher.DecryptFromBuffer(key, b)
	if err != nil {
		return nil, err
	}
	message := m.Data()
	if isFileResponse(message) {
		message = c.bypass.hold(m.SessionID, frame, frame, message)
	} else {
		message = c.bypass.holdInContainer(m.SessionID, frame, message)
	}
	m.MessageDataWithPadding, m.MessageDataLen = message, int32(len(message))
	return m, nil
}

// placeholder stands for the response in a frame. It has the frame's header, so it fits no other frame.
func placeholder(frame []byte) []byte {
	return append(binary.LittleEndian.AppendUint32(nil, tg.UploadFileTypeID), frame[:frameHeader]...)
}

func isFileResponse(message []byte) bool {
	return len(message) >= resultHeader+bin.Word && binary.LittleEndian.Uint32(message) == proto.ResultTypeID &&
		binary.LittleEndian.Uint32(message[resultHeader:]) == tg.UploadFileTypeID
}
