// Package anychannel lets a bot read any channel that it is in. It has no request that changes a channel.
package anychannel

import (
	"context"
	"fmt"
	"slices"

	"github.com/gotd/td/tg"

	"github.com/teleplay/teleplay/internal/telegram/internal/errpolicy"
	"github.com/teleplay/teleplay/internal/telegram/internal/membership"
	"github.com/teleplay/teleplay/internal/telegram/internal/tgconv"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// Client sends the requests of one bot about one channel, and records in Table what their results say about its
// access. They fail with errpolicy.ErrChannelClosed if the bot is not in the channel.
type Client struct {
	API          *tg.Client
	Table        *membership.Table
	Bot, Channel int64
}

func (c Client) input() *tg.InputChannel { return c.Table.Input(c.Bot, c.Channel) }

func (c Client) noteError(err error) error { return c.Table.NoteError(c.Bot, c.Channel, err) }

// Describe asks for the channel's title and settings.
func (c Client) Describe(ctx context.Context) (*tg.Channel, error) {
	response, err := c.API.ChannelsGetChannels(ctx, []tg.InputChannelClass{c.input()})
	if err != nil {
		return nil, c.noteError(err)
	}
	found, _ := tgconv.FindChannel(response.GetChats(), c.Channel)
	if found == nil {
		return nil, c.noteError(errpolicy.ErrChannelClosed)
	}
	return found, c.Table.NoteResponse(c.Bot, c.Channel, response.GetChats())
}

// Messages reads up to 200 messages. pts is 0 if Telegram has not sent it.
func (c Client) Messages(ctx context.Context, ids []int32) (list []tg.MessageClass, pts int32, err error) {
	answer, err := c.read(ctx, ids)
	return answer.Messages, int32(answer.Pts), err
}

func (c Client) read(ctx context.Context, ids []int32) (answer tg.MessagesChannelMessages, err error) {
	response, err := c.API.ChannelsGetMessages(ctx, &tg.ChannelsGetMessagesRequest{Channel: c.input(), ID: tgconv.InputMessages(ids)})
	if errpolicy.IsNoneFound(err) {
		return answer, nil
	}
	if err != nil {
		return answer, c.noteError(err)
	}
	found, ok := response.AsModified()
	if !ok {
		return answer, fmt.Errorf("read channel messages: unexpected response %T", response)
	}
	if m, ok := response.(*tg.MessagesChannelMessages); ok {
		answer.Pts = m.Pts
	}
	answer.Messages, answer.Chats = found.GetMessages(), found.GetChats()
	return answer, c.Table.NoteResponse(c.Bot, c.Channel, answer.Chats)
}

// pts asks for the channel's count of events. Telegram limits this request much more than that for messages.
func (c Client) pts(ctx context.Context) (int32, error) {
	response, err := c.API.ChannelsGetFullChannel(ctx, c.input())
	if err != nil {
		return 0, c.noteError(err)
	}
	full, ok := response.FullChat.(*tg.ChannelFull)
	if !ok {
		return 0, fmt.Errorf("read the settings of a channel: unexpected response %T", response.FullChat)
	}
	return int32(full.Pts), nil
}

// maxAdmins is more than the administrators that Telegram allows in a channel.
const maxAdmins = 200

// IsAdmin asks for a person's role. Without an access hash, Telegram lets a bot name only people who have
// written to it. For others, IsAdmin reads the list of administrators.
func (c Client) IsAdmin(ctx context.Context, person *tg.InputPeerUser) (bool, error) {
	administers := func(p tg.ChannelParticipantClass) bool {
		switch p := p.(type) {
		case *tg.ChannelParticipantCreator:
			return p.UserID == person.UserID
		case *tg.ChannelParticipantAdmin:
			return p.UserID == person.UserID
		}
		return false
	}
	role, err := c.API.ChannelsGetParticipant(ctx, &tg.ChannelsGetParticipantRequest{Channel: c.input(), Participant: person})
	switch {
	case err == nil:
		return administers(role.Participant), nil
	case errpolicy.IsNotParticipant(err):
		return false, nil
	case !errpolicy.IsUnknownPerson(err):
		return false, c.noteError(err)
	}
	admins, err := c.admins(ctx)
	return slices.ContainsFunc(admins.Participants, administers), err
}

// Creator returns the person who owns the channel, or the zero value if Telegram hides this person or the account is deleted.
func (c Client) Creator(ctx context.Context) (teleplay.Person, error) {
	admins, err := c.admins(ctx)
	people := tg.UserClassArray(admins.Users).UserToMap()
	for _, p := range admins.Participants {
		if creator, ok := p.(*tg.ChannelParticipantCreator); ok && (people[creator.UserID] == nil || !people[creator.UserID].Deleted) {
			return personOf(creator.UserID, people), nil
		}
	}
	return teleplay.Person{}, err
}

func (c Client) admins(ctx context.Context) (tg.ChannelsChannelParticipants, error) {
	response, err := c.API.ChannelsGetParticipants(ctx, &tg.ChannelsGetParticipantsRequest{
		Channel: c.input(),
		Filter:  &tg.ChannelParticipantsAdmins{},
		Limit:   maxAdmins,
	})
	if admins, ok := response.(*tg.ChannelsChannelParticipants); ok {
		return *admins, nil
	}
	return tg.ChannelsChannelParticipants{}, c.noteError(err)
}
