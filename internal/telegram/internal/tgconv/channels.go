package tgconv

import (
	"github.com/gotd/td/tg"
	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// channelPrefix is what makes the id of a channel begin with −100 in the Bot API.
const channelPrefix = -1_000_000_000_000

// APIChannelID converts the id of a channel from the form of the Bot API to that of MTProto.
func APIChannelID(channel int64) int64 { return channelPrefix - channel }

// ChannelID is the reverse of APIChannelID.
func ChannelID(apiID int64) int64 { return channelPrefix - apiID }

// FindChannel returns a channel from the chats of a response, or nil. outside is true if they say that the bot is not in it.
func FindChannel(chats []tg.ChatClass, channel int64) (found *tg.Channel, outside bool) {
	for _, c := range chats {
		if c.GetID() != APIChannelID(channel) {
			continue
		}
		switch c := c.(type) {
		case *tg.Channel:
			return c, c.Left && !c.Min // a shortened description says nothing about the bot
		case *tg.ChannelForbidden:
			return nil, true
		}
	}
	return nil, false
}

// InputMessages names messages in a request.
func InputMessages(ids []int32) []tg.InputMessageClass {
	return slicesx.Map(ids, func(id int32) tg.InputMessageClass { return &tg.InputMessageID{ID: int(id)} })
}

// EmptiedCaption is the caption of a post whose file the bot has replaced by a tiny one, because it could not delete the post.
const EmptiedCaption = "Deleted"

// PostOf converts a message of a channel. ok is false if the bot has emptied it.
func PostOf(m *tg.Message) (p teleplay.Post, ok bool) {
	p = teleplay.Post{Update: UpdateOf(m, teleplay.Person{}), Pinned: m.Pinned, Expires: m.TTLPeriod > 0}
	emptied := m.Message == EmptiedCaption && m.EditDate != 0 && p.Media != nil && p.Media.Size < 4<<10
	return p, !emptied
}

// IsSticker reports whether the file of a message is a sticker, which may also be a video.
func IsSticker(m *tg.Message) bool {
	media, ok := m.Media.(*tg.MessageMediaDocument)
	if !ok {
		return false
	}
	d, ok := media.Document.(*tg.Document)
	return ok && len(tg.DocumentAttributeClassArray(d.Attributes).AsDocumentAttributeSticker()) > 0
}
