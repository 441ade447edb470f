package fake

import (
	"cmp"
	"slices"

	"github.com/gotd/td/bin"
	"github.com/gotd/td/tg"
)

// The server speaks gotd's API layer, and translates for clients of the layers 228 and 227. To translate a message, toLayer and
// fromLayer look for the ids of changed constructors at every fourth byte. A text or hash contains one of them by chance with a
// probability of about 2⁻²⁹ per word. The bytes of files are not searched.
const (
	user227       = 0x31774388
	botCommand227 = 0xc27ac8c7 // has no flags word
	replyTo228    = 0x3bd4b7c2
)

// olderIDs has for each older layer the constructors that only have another id there, because the server never sets their new fields.
var olderIDs = map[int]map[uint32]uint32{
	228: {tg.ChannelTypeID: 0xd49f34c6, tg.ChannelFullTypeID: 0xa04e8d3a, tg.UserFullTypeID: 0x06cbe645, tg.MessageReplyHeaderTypeID: 0x1b97dd66},
	227: {tg.ChannelTypeID: 0x1c32b11c, tg.ChannelFullTypeID: 0xa04e8d3a, tg.UserFullTypeID: 0x06cbe645, tg.MessageReplyHeaderTypeID: 0x1b97dd66,
		tg.UserTypeID: user227},
}

// toLayer translates the encoded message in buf, from byte n on, to the client's API layer.
func toLayer(layer int, buf []byte, n int) []byte {
	ids := olderIDs[layer]
	if ids == nil {
		return buf
	}
	in, out := bin.Buffer{Buf: slices.Clone(buf[n:])}, bin.Buffer{Buf: buf[:n]}
	for id, err := in.ID(); err == nil; id, err = in.ID() {
		var keyboard tg.ReplyInlineMarkup
		switch rest := in; {
		case id == tg.ReplyInlineMarkupTypeID && keyboard.DecodeBare(&rest) == nil:
			putKeyboard228(&out, &keyboard)
			in = rest
		case id == tg.BotCommandTypeID && layer == 227 && rest.ConsumeID(0) == nil:
			out.PutID(botCommand227)
			in = rest
		default:
			out.PutID(cmp.Or(ids[id], id))
		}
	}
	return out.Buf
}

// fromLayer translates the request of an RPC call from the client's API layer. What it cannot read stays as it is.
func fromLayer(layer int, method uint32, body []byte) []byte {
	if olderIDs[layer] == nil || method == tg.UploadSaveFilePartRequestTypeID || method == tg.UploadSaveBigFilePartRequestTypeID {
		return body
	}
	in, out := bin.Buffer{Buf: body}, bin.Buffer{}
	for id, err := in.ID(); err == nil; id, err = in.ID() {
		switch rest := in; {
		case id == keyboard228 && translateKeyboard228(&rest, &out) == nil:
			in = rest
		case id == botCommand227 && layer == 227:
			out.PutID(tg.BotCommandTypeID)
			out.PutInt(0)
		case id == replyTo228:
			out.PutID(tg.InputReplyToMessageTypeID)
		default:
			out.PutID(id)
		}
	}
	return out.Buf
}

// reportLayer logs an RPC call in an API layer that the server does not support, once
// per auth key. Without the log line, the resulting errors would look like bugs of the client. The
// server responds in gotd's layer.
func (s *Server) reportLayer(k *authKey, layer int) {
	k.mu.Lock()
	known := k.layerLogged
	k.layerLogged = true
	k.mu.Unlock()
	if !known {
		s.log.Warn("client uses an unsupported API layer", "layer", layer, "key", hexID(k.key.IntID()))
	}
}
