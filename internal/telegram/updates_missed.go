package telegram

import (
	"context"
	"errors"
	"math"
	"slices"
	"time"

	"github.com/gotd/td/tg"

	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/telegram/internal/errpolicy"
	"github.com/teleplay/teleplay/internal/telegram/internal/tgconv"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// difference is the API client that gotd's updates manager uses to get missed updates
// (updates.getDifference). It delivers the missed messages and edits to the bot itself, and the
// manager gets only the new position in the updates. So a Mark can follow them, and none passes them.
type difference struct {
	*tg.Client
	feed *feed
}

// UpdatesGetState is called by gotd's updates manager when no position in the updates (Mark) is
// stored. The bot then gets only updates from now on.
func (d difference) UpdatesGetState(ctx context.Context) (*tg.UpdatesState, error) {
	s, err := d.Client.UpdatesGetState(ctx)
	if err == nil {
		err = d.feed.emitMark(ctx, *s)
	}
	return s, err
}

// UpdatesGetDifference requests the missed updates until Telegram sends them, the bot's login ends
// or ctx ends. After other errors, gotd's updates manager would wait up to 80 s before it asks again.
func (d difference) UpdatesGetDifference(ctx context.Context, q *tg.UpdatesGetDifferenceRequest) (tg.UpdatesDifferenceClass, error) {
	client := d.feed.bot.client
	if q.Date == 0 { // the zero Mark has no date, but Telegram demands one
		q.Date = int(client.connector.clock.Now().Unix())
	}
	for backoff := minReconnectBackoff; ; backoff = sleep.NextBackoff(backoff, minReconnectBackoff, maxReconnectBackoff) {
		l := client.lane(0)
		err := errpolicy.ErrZeroMark
		if q.Pts != 0 {
			var response tg.UpdatesDifferenceClass
			if response, err = tg.NewClient(l).UpdatesGetDifference(ctx, q); err == nil {
				return response, d.feed.emitDifference(ctx, response)
			}
		}
		if ctx.Err() != nil {
			return nil, err
		}
		if errpolicy.Decide(err).Action == errpolicy.ActionResetMark {
			// The stored position in the updates (Mark) does not belong to this account, for
			// example after a backup was restored. Telegram cannot say which updates came after it.
			// So continue from the current position, and read the missed messages by their ids.
			now, stateErr := tg.NewClient(l).UpdatesGetState(ctx)
			if stateErr == nil && now.Pts != q.Pts {
				response := &tg.UpdatesDifferenceTooLong{Pts: now.Pts}
				d.feed.state.markRestarted()
				return response, d.feed.emitDifference(ctx, response)
			}
			if stateErr == nil && q.Pts == 0 { // a new bot has had no update yet
				return &tg.UpdatesDifferenceEmpty{Date: now.Date, Seq: now.Seq}, nil
			}
			if stateErr != nil {
				err = stateErr
			}
		}
		do := errpolicy.Decide(err)
		switch do.Action {
		case errpolicy.ActionOtherHelper, errpolicy.ActionRetryLater, errpolicy.ActionFewerLanes, errpolicy.ActionPauseMethod:
		case errpolicy.ActionLogin, errpolicy.ActionNewKey, errpolicy.ActionMigrate:
			client.applyError("", l, err)
			return nil, err // stop requesting updates, because the bot's login has ended
		default:
			d.feed.bot.connector.Log.Error("requesting missed updates from Telegram failed, retrying", "err", err.Error())
			backoff = maxReconnectBackoff
		}
		if sleep.For(ctx, jitter(max(backoff, do.Wait))) != nil {
			return nil, errors.Join(ctx.Err(), err)
		}
	}
}

// emitDifference delivers the missed messages and edits in d to the bot, and removes them from d.
// It returns an error only if ctx has ended. The bot then requests the same updates again after its
// next login.
func (f *feed) emitDifference(ctx context.Context, d tg.UpdatesDifferenceClass) error {
	switch d := d.(type) {
	case *tg.UpdatesDifference:
		messages, others := d.NewMessages, d.OtherUpdates
		d.NewMessages, d.OtherUpdates = nil, nil
		f.bot.noteChannels(others, d.Chats, d.Users)
		return f.emitMessages(ctx, d.Users, messages, others, d.State)
	case *tg.UpdatesDifferenceSlice:
		messages, others := d.NewMessages, d.OtherUpdates
		d.NewMessages, d.OtherUpdates = nil, nil
		f.bot.noteChannels(others, d.Chats, d.Users)
		return f.emitMessages(ctx, d.Users, messages, others, d.IntermediateState)
	case *tg.UpdatesDifferenceTooLong:
		return f.readMissedMessages(ctx, d.Pts)
	}
	return nil
}

// emitMessages delivers missed messages to the bot, then missed edits, and then the position in the
// updates (Mark) after all of them.
func (f *feed) emitMessages(ctx context.Context, users []tg.UserClass, messages []tg.MessageClass, others []tg.UpdateClass, s tg.UpdatesState) error {
	f.bot.users.add(users)
	var list []tg.UpdateClass
	for _, m := range messages {
		list = append(list, &tg.UpdateNewMessage{Message: m})
	}
	for _, u := range f.filter(others) {
		if edit, ok := u.(*tg.UpdateEditMessage); ok {
			// With pts 0, the edit carries the position (Mark) from before the missed updates. If
			// the bot stops before it has got all of them, it requests them all again.
			edit.Pts = 0
			list = append(list, edit)
		}
	}
	for _, u := range list {
		if err := f.emitMessage(ctx, u); err != nil {
			return err
		}
	}
	return f.emitMark(ctx, s)
}

// emitMark delivers a position in the updates (Mark) to the bot, after all updates before that
// position.
func (f *feed) emitMark(ctx context.Context, s tg.UpdatesState) error {
	return f.emit(ctx, teleplay.Update{Mark: f.state.markForState(s)})
}

// readMissedMessages reads the messages of the bot's private chats that came after the last
// delivered one. It is used when Telegram cannot send the missed updates, because there are too
// many or the stored position is invalid. Bots cannot request the history of a chat, so it reads
// the messages by id. It returns an error only if ctx has ended.
//
// All private chats of the bot share one sequence of message ids. Each message takes one id and at
// least one step of the updates counter pts. So no id is higher than the current pts, and
// readMissedMessages tries all ids up to there. It cannot stop at ids without a message, because
// many messages in a row may have been deleted.
func (f *feed) readMissedMessages(ctx context.Context, pts int) error {
	last, top := f.lastMessage.Load(), int32(min(pts, math.MaxInt32-searchStep))
	for low := last + 1; low <= top; low += searchStep {
		ids := idRange(low, min(top, low+searchStep-1))
		list, err := f.readPrivateMessages(ctx, ids)
		if err != nil {
			if ctx.Err() == nil {
				f.bot.connector.Log.Error("messages to the bot lost, because Telegram refused to send them again", "after", low-1, "err", err.Error())
			}
			return ctx.Err()
		}
		slices.SortFunc(list, func(a, b tg.MessageClass) int { return a.GetID() - b.GetID() })
		for _, m := range list {
			if err := f.emitMessage(ctx, &tg.UpdateNewMessage{Message: m}); err != nil {
				return err
			}
		}
	}
	return nil
}

func idRange(low, high int32) []int32 {
	ids := make([]int32, 0, high-low+1)
	for id := low; id <= high; id++ {
		ids = append(ids, id)
	}
	return ids
}

// readPrivateMessages reads messages of the bot's private chats by their ids, at most 200. While
// Telegram is not available, it waits and tries again.
func (f *feed) readPrivateMessages(ctx context.Context, ids []int32) (list []tg.MessageClass, err error) {
	inputs := tgconv.InputMessages(ids)
	for {
		err = f.bot.callOnce(ctx, "read missed messages of the private chats", func(ctx context.Context, api *tg.Client) error {
			response, err := api.MessagesGetMessages(ctx, inputs)
			if err != nil {
				return err
			}
			if m, ok := response.(interface {
				GetMessages() []tg.MessageClass
				GetUsers() []tg.UserClass
			}); ok {
				list = m.GetMessages()
				f.bot.users.add(m.GetUsers())
			}
			return nil
		})
		if !errors.Is(err, teleplay.ErrUnavailable) {
			return list, err
		}
		wait := max(maxReconnectBackoff, teleplay.RetryAfter(err))
		if sleep.For(ctx, wait) != nil {
			return nil, err
		}
	}
}

const (
	// stateCheckInterval is how often the bot asks Telegram for the number of its latest update.
	// Telegram sends no updates to a dead auth key, and says that the key is dead only in response
	// to a request. Without these requests, a bot that nobody writes to would not notice that its
	// key is dead.
	stateCheckInterval = 30 * time.Second
	// updateDelay is how long an update may take to arrive after Telegram has counted it.
	updateDelay = 2 * time.Second
)

// checkState regularly asks Telegram for the number of the bot's latest update, until ctx ends. If
// updates did not arrive, the bot requests them: if several programs are logged in as the same bot,
// each may miss some. If the login is gone, the bot logs in again.
func (b *MainBot) checkState(ctx context.Context) {
	for sleep.For(ctx, stateCheckInterval) == nil {
		var state *tg.UpdatesState
		err := b.callOnce(ctx, "check for missed updates", func(ctx context.Context, api *tg.Client) (err error) {
			state, err = api.UpdatesGetState(ctx)
			return err
		})
		if err == nil && b.feed.isBehind(state.Pts) && sleep.For(ctx, updateDelay) == nil && b.feed.isBehind(state.Pts) {
			b.connector.Log.Info("some updates from Telegram did not arrive, requesting them",
				"hint", "if this happens often, another program uses the token of the main bot")
			b.feed.wantDifference()
		}
	}
}
