package fake

import (
	"strconv"

	"github.com/gotd/td/bin"
	"github.com/gotd/td/tg"
)

// callArgs has those arguments of an RPC call that the call log, the limits and the faults need.
type callArgs struct {
	Document  int64    `json:"document_id,string,omitempty"`
	Thumb     string   `json:"thumb,omitempty"` // the size of a thumbnail or photo that a getFile asks for; "" = the document itself
	Channel   int64    `json:"channel,omitempty"`
	Offset    *int64   `json:"offset,omitempty"`
	Limit     int      `json:"limit,omitempty"`
	IDs       []int    `json:"ids,omitempty"`
	RandomIDs []string `json:"random_ids,omitempty"`

	invalidPart bool // whether the RPC call is a getFile with an invalid offset or limit, so that it counts toward no rate limit
	partBytes   int  // length of an uploaded part
	readIDs     int  // how many posts a channels.getMessages asks for
	messages    int
	chat        int64
}

// requestsWithArgs has the methods that have callArgs, each with a function that returns an empty request.
var requestsWithArgs = map[uint32]func() bin.Decoder{
	tg.UploadGetFileRequestTypeID:               func() bin.Decoder { return &tg.UploadGetFileRequest{} },
	tg.UploadSaveFilePartRequestTypeID:          func() bin.Decoder { return &tg.UploadSaveFilePartRequest{} },
	tg.UploadSaveBigFilePartRequestTypeID:       func() bin.Decoder { return &tg.UploadSaveBigFilePartRequest{} },
	tg.MessagesForwardMessagesRequestTypeID:     func() bin.Decoder { return &tg.MessagesForwardMessagesRequest{} },
	tg.MessagesSendMessageRequestTypeID:         func() bin.Decoder { return &tg.MessagesSendMessageRequest{} },
	tg.MessagesSendMediaRequestTypeID:           func() bin.Decoder { return &tg.MessagesSendMediaRequest{} },
	tg.MessagesSendMultiMediaRequestTypeID:      func() bin.Decoder { return &tg.MessagesSendMultiMediaRequest{} },
	tg.MessagesEditMessageRequestTypeID:         func() bin.Decoder { return &tg.MessagesEditMessageRequest{} },
	tg.ChannelsGetChannelsRequestTypeID:         func() bin.Decoder { return &tg.ChannelsGetChannelsRequest{} },
	tg.ChannelsGetFullChannelRequestTypeID:      func() bin.Decoder { return &tg.ChannelsGetFullChannelRequest{} },
	tg.ChannelsGetParticipantRequestTypeID:      func() bin.Decoder { return &tg.ChannelsGetParticipantRequest{} },
	tg.ChannelsGetParticipantsRequestTypeID:     func() bin.Decoder { return &tg.ChannelsGetParticipantsRequest{} },
	tg.ChannelsGetMessagesRequestTypeID:         func() bin.Decoder { return &tg.ChannelsGetMessagesRequest{} },
	tg.ChannelsDeleteMessagesRequestTypeID:      func() bin.Decoder { return &tg.ChannelsDeleteMessagesRequest{} },
	tg.UpdatesGetChannelDifferenceRequestTypeID: func() bin.Decoder { return &tg.UpdatesGetChannelDifferenceRequest{} },
	tg.MessagesUpdatePinnedMessageRequestTypeID: func() bin.Decoder { return &tg.MessagesUpdatePinnedMessageRequest{} },
	tg.MessagesUploadMediaRequestTypeID:         func() bin.Decoder { return &tg.MessagesUploadMediaRequest{} },
	tg.MessagesSetTypingRequestTypeID:           func() bin.Decoder { return &tg.MessagesSetTypingRequest{} },
}

// parseCallArgs reads the arguments of an RPC call that the call log, the limits and the faults
// need. It returns nil if they need none, or if the request cannot be decoded.
func parseCallArgs(method uint32, body []byte) *callArgs {
	newRequest, ok := requestsWithArgs[method]
	if !ok {
		return nil
	}
	request := newRequest()
	if request.Decode(&bin.Buffer{Buf: body}) != nil {
		return nil
	}
	switch r := request.(type) {
	case *tg.UploadGetFileRequest:
		a := &callArgs{Offset: &r.Offset, Limit: r.Limit, invalidPart: checkPart(r.Offset, r.Limit, r.Precise) != nil}
		switch l := r.Location.(type) {
		case *tg.InputDocumentFileLocation:
			a.Document, a.Thumb, a.Channel = l.ID, l.ThumbSize, referenceChannel(l.FileReference)
		case *tg.InputPhotoFileLocation:
			a.Document, a.Thumb, a.Channel = l.ID, l.ThumbSize, referenceChannel(l.FileReference)
		}
		return a
	case *tg.UploadSaveFilePartRequest:
		return &callArgs{partBytes: len(r.Bytes)}
	case *tg.UploadSaveBigFilePartRequest:
		return &callArgs{partBytes: len(r.Bytes)}
	case *tg.MessagesForwardMessagesRequest:
		a := sendArgs(r.ToPeer, len(r.ID))
		a.IDs = r.ID
		for _, id := range r.RandomID {
			a.RandomIDs = append(a.RandomIDs, strconv.FormatInt(id, 10))
		}
		return a
	case *tg.MessagesSendMessageRequest:
		return sendArgs(r.Peer, 1)
	case *tg.MessagesSendMediaRequest:
		return sendArgs(r.Peer, 1)
	case *tg.MessagesSendMultiMediaRequest:
		return sendArgs(r.Peer, len(r.MultiMedia))
	case *tg.MessagesEditMessageRequest:
		return sendArgs(r.Peer, 1)
	}
	return channelArgs(request)
}

// channelArgs returns the arguments of the other requests, which name a channel.
func channelArgs(request bin.Decoder) *callArgs {
	var channel any
	var readIDs int
	switch r := request.(type) {
	case *tg.ChannelsGetMessagesRequest:
		channel, readIDs = r.Channel, len(r.ID)
	case interface{ GetChannel() tg.InputChannelClass }:
		channel = r.GetChannel()
	case interface{ GetPeer() tg.InputPeerClass }:
		channel = r.GetPeer()
	case *tg.ChannelsGetChannelsRequest:
		if len(r.ID) > 0 {
			channel = r.ID[0]
		}
	}
	if named, ok := channel.(interface{ GetChannelID() int64 }); ok {
		return &callArgs{Channel: named.GetChannelID(), readIDs: readIDs}
	}
	return nil
}

// sendArgs returns the arguments of a call that sends or edits messages in a chat.
func sendArgs(to tg.InputPeerClass, messages int) *callArgs {
	chat := chatID(to)
	return &callArgs{Channel: max(-chat, 0), messages: messages, chat: chat}
}

// forLog returns the arguments of an RPC call if GET /calls shows them, and nil otherwise.
func (a *callArgs) forLog() *callArgs {
	if a == nil || (a.Offset == nil && a.IDs == nil && a.Channel == 0) {
		return nil
	}
	return a
}

// chatID returns a number for the chat in an RPC call: the id of the user, or the id of the channel
// as a negative number. It returns 0 for any other chat.
func chatID(p tg.InputPeerClass) int64 {
	switch p := p.(type) {
	case *tg.InputPeerChannel:
		return -p.ChannelID
	case *tg.InputPeerUser:
		return p.UserID
	}
	return 0
}
