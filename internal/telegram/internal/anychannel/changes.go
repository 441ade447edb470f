package anychannel

import (
	"context"
	"maps"
	"slices"

	"github.com/gotd/td/tg"

	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/slicesx"
	"github.com/teleplay/teleplay/internal/telegram/internal/errpolicy"
)

// eventsPerPage makes a page of changes as large as a page of a scan.
const eventsPerPage = 200

// Changes returns the first page of the events after pts.
func (c Client) Changes(ctx context.Context, pts int32) (attach.Changes, error) {
	response, err := c.API.UpdatesGetChannelDifference(ctx, &tg.UpdatesGetChannelDifferenceRequest{
		Channel: c.input(),
		Filter:  &tg.ChannelMessagesFilterEmpty{},
		Pts:     int(pts),
		Limit:   eventsPerPage,
	})
	if err != nil && errpolicy.KindOf(err) != errpolicy.KindMark {
		return attach.Changes{}, c.noteError(err)
	}
	switch d := response.(type) {
	case *tg.UpdatesChannelDifferenceEmpty:
		return attach.Changes{PTS: int32(d.Pts), More: !d.Final}, nil
	case *tg.UpdatesChannelDifference:
		return changesOf(d), c.Table.NoteResponse(c.Bot, c.Channel, d.Chats)
	case *tg.UpdatesChannelDifferenceTooLong:
		if dialog, ok := d.Dialog.(*tg.Dialog); ok {
			pts = int32(dialog.Pts)
		}
	}
	return attach.Changes{PTS: pts, TooLong: true}, nil // also if Telegram does not know pts
}

// changesOf reduces the events of a page to the last state of each post. A post that the bot has emptied counts as deleted.
func changesOf(d *tg.UpdatesChannelDifference) attach.Changes {
	latest := slicesx.ByKey(d.NewMessages, tg.MessageClass.GetID)
	others := tg.UpdateClassArray(d.OtherUpdates)
	for _, u := range others.AsUpdateNewChannelMessage() {
		latest[u.Message.GetID()] = u.Message
	}
	edits := others.AsUpdateEditChannelMessage()
	slices.SortStableFunc(edits, func(a, b tg.UpdateEditChannelMessage) int { return a.Pts - b.Pts })
	for _, u := range edits {
		latest[u.Message.GetID()] = u.Message
	}
	for _, u := range others.AsUpdateDeleteChannelMessages() {
		for _, id := range u.Messages {
			latest[id] = &tg.MessageEmpty{ID: id}
		}
	}
	changes := attach.Changes{PTS: int32(d.Pts), More: !d.Final}
	for _, id := range slices.Sorted(maps.Keys(latest)) {
		switch m := latest[id].(type) {
		case *tg.MessageEmpty:
			changes.Deleted = append(changes.Deleted, int32(id))
		case *tg.Message:
			if post, ok := postOf(m); ok {
				changes.Posts = append(changes.Posts, post)
			} else {
				changes.Deleted = append(changes.Deleted, int32(id))
			}
		}
	}
	return changes
}
