package fake

import (
	"strconv"

	"github.com/gotd/td/bin"
	"github.com/gotd/td/tg"
)

// callArgs has those arguments of an RPC call that the call log, the limits and the faults need.
type callArgs struct {
	Document  int64    `json:"document_id,string,omitempty"`
	Offset    *int64   `json:"offset,omitempty"`
	Limit     int      `json:"limit,omitempty"`
	IDs       []int    `json:"ids,omitempty"`
	RandomIDs []string `json:"random_ids,omitempty"`

	invalidPart bool // whether the RPC call is a getFile with an invalid offset or limit, so that it counts toward no rate limit
	partBytes   int  // length of an uploaded part
	messages    int
	chat        int64
}

// parseCallArgs reads the arguments of an RPC call that the call log, the limits and the faults
// need. It returns nil if they need none, or if the request cannot be decoded.
func parseCallArgs(method uint32, body []byte) *callArgs {
	b := &bin.Buffer{Buf: body}
	switch method {
	case tg.UploadGetFileRequestTypeID:
		var r tg.UploadGetFileRequest
		if r.Decode(b) != nil {
			return nil
		}
		a := &callArgs{Offset: &r.Offset, Limit: r.Limit, invalidPart: checkPart(r.Offset, r.Limit, r.Precise) != nil}
		switch l := r.Location.(type) {
		case *tg.InputDocumentFileLocation:
			a.Document = l.ID
		case *tg.InputPhotoFileLocation:
			a.Document = l.ID
		}
		return a
	case tg.UploadSaveFilePartRequestTypeID:
		var r tg.UploadSaveFilePartRequest
		if r.Decode(b) != nil {
			return nil
		}
		return &callArgs{partBytes: len(r.Bytes)}
	case tg.UploadSaveBigFilePartRequestTypeID:
		var r tg.UploadSaveBigFilePartRequest
		if r.Decode(b) != nil {
			return nil
		}
		return &callArgs{partBytes: len(r.Bytes)}
	case tg.MessagesForwardMessagesRequestTypeID:
		var r tg.MessagesForwardMessagesRequest
		if r.Decode(b) != nil {
			return nil
		}
		a := &callArgs{IDs: r.ID, messages: len(r.ID), chat: chatID(r.ToPeer)}
		for _, id := range r.RandomID {
			a.RandomIDs = append(a.RandomIDs, strconv.FormatInt(id, 10))
		}
		return a
	case tg.MessagesSendMessageRequestTypeID:
		var r tg.MessagesSendMessageRequest
		if r.Decode(b) != nil {
			return nil
		}
		return &callArgs{messages: 1, chat: chatID(r.Peer)}
	case tg.MessagesSendMediaRequestTypeID:
		var r tg.MessagesSendMediaRequest
		if r.Decode(b) != nil {
			return nil
		}
		return &callArgs{messages: 1, chat: chatID(r.Peer)}
	case tg.MessagesSendMultiMediaRequestTypeID:
		var r tg.MessagesSendMultiMediaRequest
		if r.Decode(b) != nil {
			return nil
		}
		return &callArgs{messages: len(r.MultiMedia), chat: chatID(r.Peer)}
	case tg.MessagesEditMessageRequestTypeID:
		var r tg.MessagesEditMessageRequest
		if r.Decode(b) != nil {
			return nil
		}
		return &callArgs{messages: 1, chat: chatID(r.Peer)}
	}
	return nil
}

// forLog returns the arguments of an RPC call if GET /calls shows them, and nil otherwise.
func (a *callArgs) forLog() *callArgs {
	if a == nil || a.Offset == nil && a.IDs == nil {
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
