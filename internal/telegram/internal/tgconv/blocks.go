package tgconv

import (
	"slices"
	"strings"

	"github.com/gotd/td/bin"
	"github.com/gotd/td/tg"

	"github.com/teleplay/teleplay/internal/attach"
)

// BlockReason returns the text of a restriction that holds on all platforms. The reason "sensitive" only asks apps for a warning.
func BlockReason(list []tg.RestrictionReason) (text string, blocked bool) {
	for _, r := range list {
		if slices.Contains(strings.Split(r.Platform, "-"), "all") && r.Reason != "sensitive" {
			return r.Text, true
		}
	}
	return "", false
}

// CheckBlock returns an attach.BlockedError if a response shows that the channel of its request is blocked. Other
// channels in it, such as the origin of a forwarded post, do not count.
func CheckBlock(request bin.Encoder, response bin.Decoder) error {
	channel, ok := subjectOf(request).(interface{ GetChannelID() int64 })
	body, hasChats := bodyOf(response).(interface{ GetChats() []tg.ChatClass })
	if !ok || !hasChats {
		return nil
	}
	if found, _ := FindChannel(body.GetChats(), ChannelID(channel.GetChannelID())); found != nil {
		if reason, blocked := BlockReason(found.RestrictionReason); blocked {
			return attach.BlockedError{Reason: reason}
		}
	}
	return nil
}

// subjectOf returns the chat that a request reads or changes, or nil.
func subjectOf(request bin.Encoder) any {
	switch r := request.(type) {
	case *tg.ChannelsGetChannelsRequest:
		if len(r.ID) == 1 {
			return r.ID[0]
		}
	case *tg.MessagesForwardMessagesRequest:
		return r.ToPeer
	case interface{ GetChannel() tg.InputChannelClass }:
		return r.GetChannel()
	case interface{ GetPeer() tg.InputPeerClass }:
		return r.GetPeer()
	}
	return nil
}
