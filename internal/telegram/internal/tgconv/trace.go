package tgconv

import (
	"cmp"
	"fmt"
	"reflect"

	"github.com/gotd/td/bin"
	"github.com/gotd/td/tg"

	"github.com/teleplay/teleplay/internal/health/calltrace"
)

// named is a type with a name in Telegram's schema.
type named interface{ TypeName() string }

// TracedRequest describes a request, without its bot and its data centre.
func TracedRequest(request bin.Encoder) (r calltrace.Request) {
	if n, ok := request.(named); ok {
		r.Method = n.TypeName()
	}
	switch r.Method {
	case "upload.getFile", "upload.saveFilePart", "upload.saveBigFilePart":
		r.Transfer = true
		return r
	}
	switch subject := subjectOf(request).(type) {
	case interface{ GetChannelID() int64 }:
		r.Channel = ChannelID(subject.GetChannelID())
	case *tg.InputPeerUser:
		r.Chat = true
	}
	switch list := request.(type) {
	case interface{ GetID() []tg.InputMessageClass }:
		r.IDs = len(list.GetID())
	case interface{ GetID() []int }:
		r.IDs = len(list.GetID())
	}
	return r
}

// TracedResponse describes a decoded response by its type and by counts.
func TracedResponse(request bin.Encoder, response bin.Decoder) calltrace.Result {
	r, body := calltrace.Result{Kind: "ok"}, bodyOf(response)
	if n, ok := body.(named); ok {
		r.Kind = cmp.Or(n.TypeName(), "vector")
	}
	switch b := body.(type) {
	case interface{ GetMessages() []tg.MessageClass }:
		suffix, counts := countPosts(b.GetMessages())
		r.Kind, r.Remark = r.Kind+suffix, counts
	case interface {
		GetNewMessages() []tg.MessageClass
		GetOtherUpdates() []tg.UpdateClass
	}:
		r.Remark = fmt.Sprintf("%d new, %d other updates", len(b.GetNewMessages()), len(b.GetOtherUpdates()))
	case *tg.MessagesChats:
		if len(b.Chats) == 1 {
			r.Kind += " with " + b.Chats[0].TypeName()
		}
	case *tg.ChannelsChannelParticipant:
		r.Kind += " with " + b.Participant.TypeName()
	}
	if CheckBlock(request, response) != nil {
		r.Failed, r.Kind = true, r.Kind+", Telegram has blocked the channel"
	}
	return r
}

func countPosts(list []tg.MessageClass) (suffix, counts string) {
	var empty, files, blocked int
	for _, m := range list {
		switch m := m.(type) {
		case *tg.MessageEmpty:
			empty++
		case *tg.Message:
			if m.Media != nil {
				files++
			}
			if _, is := BlockReason(m.RestrictionReason); is {
				blocked++
			}
		}
	}
	switch {
	case blocked > 0:
		suffix = ", with blocked posts"
	case empty == len(list):
		suffix = ", all posts empty"
	case files == 0:
		suffix = ", no post with a file"
	}
	return suffix, fmt.Sprintf("%d with a file, %d without, %d empty", files, len(list)-files-empty, empty)
}

// bodyOf returns the content of a response. If a method has several types of responses, gotd puts it into a struct with one field.
func bodyOf(response bin.Decoder) any {
	if _, ok := response.(named); ok {
		return response
	}
	box := reflect.Indirect(reflect.ValueOf(response))
	if box.Kind() == reflect.Struct && box.NumField() == 1 && box.Field(0).Kind() == reflect.Interface && box.Field(0).CanInterface() {
		return box.Field(0).Interface()
	}
	return response
}
