package telegram

import (
	"context"
	"fmt"
	"sync"
	"sync/atomic"

	"github.com/gotd/td/bin"
	"github.com/gotd/td/telegram"
	"github.com/gotd/td/telegram/updates"
	"github.com/gotd/td/tg"

	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/telegram/internal/tgconv"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// feed carries updates from the main bot's connection to the channel that MainBot.Updates returns.
// The updates pass these steps:
//
//	receive        is called by the connection; passes button presses and the events of channels on
//	forward        passes the other updates to gotd's updates manager, which may block
//	manager        sorts updates by their number (pts), and requests missing ones (getDifference)
//	handleUpdates  is called by the manager for new messages and edits, and delivers them
//	difference     is called by the manager to request missed messages and delivers them
//
// Each update carries a position in the stream of updates, its Mark. For a new message this is its
// own position. Missed messages have no position of their own and carry the Mark from before the
// gap. An Update that contains only the Mark after the gap follows them.
//
// Updates are delivered strictly in order, because the stored Mark must not pass an update that the
// bot has not finished. Button presses need no order, because they have no Mark.
type feed struct {
	bot     *MainBot
	state   *updatesState
	started atomic.Bool // while false, new updates are dropped, because the manager's first getDifference delivers them

	incoming         chan tg.UpdatesClass
	ownUpdates       chan ownPts   // numbers (pts) of updates that the bot's own requests have caused
	differenceWanted chan struct{} // contains a value when forward must make the manager call getDifference

	lastMessage atomic.Int32 // id of the newest message that was delivered to the bot; readMissedMessages continues after it
}

type ownPts struct{ pts, count int }

const (
	// incomingBuffer is how many received updates may wait for gotd's updates manager. Further
	// updates are dropped, and getDifference requests them again later.
	incomingBuffer = 64
	// ownUpdatesBuffer is how many updates that the bot's own requests have caused may wait for
	// gotd's updates manager. If there are more, getDifference is called instead.
	ownUpdatesBuffer = 64
)

func newFeed(b *MainBot) *feed {
	return &feed{
		bot:              b,
		state:            new(updatesState),
		incoming:         make(chan tg.UpdatesClass, incomingBuffer),
		ownUpdates:       make(chan ownPts, ownUpdatesBuffer),
		differenceWanted: make(chan struct{}, 1),
	}
}

// setStart sets where the feed begins: after the position m in the updates (Mark), and after the
// private message with the id last.
func (f *feed) setStart(m teleplay.Mark, known bool, last int32) {
	f.state.set(m, known)
	f.lastMessage.Store(last)
}

// run delivers updates to the bot until its login ends.
func (f *feed) run(ctx context.Context) error {
	self, _ := f.bot.LastAccount()
	f.bot.other.start(f.bot.ServerTime())
	m := updates.New(updates.Config{
		Handler: telegram.UpdateHandlerFunc(f.handleUpdates),
		Storage: f.state,
	})
	f.state.rewind()
	f.discardQueued()
	defer f.started.Store(false)
	var forwarding sync.WaitGroup
	defer forwarding.Wait()
	ctx, end := context.WithCancel(ctx)
	defer end()
	return m.Run(ctx, difference{f.bot.client.api(), f}, self.ID, updates.AuthOptions{
		IsBot: true, OnStart: func(context.Context) {
			f.started.Store(true)
			// Do not forward updates before the manager has started: it would deliver them in the
			// order of their arrival.
			forwarding.Go(func() { f.forward(ctx, m) })
		},
	})
}

// discardQueued drops updates that remain from an earlier login. getDifference delivers them again.
func (f *feed) discardQueued() {
	for {
		select {
		case <-f.incoming:
		case <-f.ownUpdates:
		case <-f.differenceWanted:
		default:
			return
		}
	}
}

// forward passes received updates to gotd's updates manager until ctx ends.
func (f *feed) forward(ctx context.Context, m *updates.Manager) {
	for {
		var err error
		select {
		case u := <-f.incoming:
			err = m.Handle(ctx, u)
		case o := <-f.ownUpdates:
			err = m.HandleAffected(ctx, 0, o.pts, o.count)
		case <-f.differenceWanted:
			err = m.Handle(ctx, &tg.UpdatesTooLong{})
		case <-ctx.Done():
			return
		}
		if err != nil && ctx.Err() == nil {
			f.bot.connector.Log.Warn("an update from Telegram could not be processed, requesting it again", "err", err.Error())
			f.wantDifference()
		}
	}
}

// wantDifference makes forward request missed updates from Telegram (getDifference).
func (f *feed) wantDifference() { sleep.Wake(f.differenceWanted) }

// isBehind reports whether updates up to the number pts have not reached gotd's updates manager. It
// returns false if the manager only waits for the bot to read earlier updates.
func (f *feed) isBehind(pts int) bool {
	now, _, _ := f.state.GetState(context.Background(), 0)
	return f.started.Load() && len(f.bot.updates) < cap(f.bot.updates) && now.Pts < pts
}

// onReconnected is called for each new connection and each new session. It requests the updates
// that Telegram sent in the meantime, because Telegram does not send them again by itself. The
// request also makes Telegram send updates to a new session. onReconnected does nothing for the
// first connection of a login, because gotd's updates manager then requests them.
func (f *feed) onReconnected() {
	if f.started.Load() {
		f.wantDifference()
	}
}

// receive handles updates from the connection. It is called from many goroutines, with updates in
// any order. It never blocks, because a connection whose readers block can neither close nor be
// replaced.
func (f *feed) receive(b *bin.Buffer) error {
	u, err := tg.DecodeUpdates(b)
	if err != nil {
		return fmt.Errorf("decode updates from Telegram: %w", err)
	}
	switch u := u.(type) {
	case *tg.Updates:
		f.bot.noteChannels(u.Updates, u.Chats, u.Users)
		if u.Updates = f.filter(u.Updates); len(u.Updates) == 0 && u.Seq == 0 {
			return nil // a busy channel must not fill the queue
		}
	case *tg.UpdatesCombined:
		f.bot.noteChannels(u.Updates, u.Chats, u.Users)
		u.Updates = f.filter(u.Updates)
	case *tg.UpdateShort:
		f.bot.noteChannels([]tg.UpdateClass{u.Update}, nil, nil)
		if len(f.filter([]tg.UpdateClass{u.Update})) == 0 {
			return nil
		}
	}
	if !f.started.Load() {
		return nil // the manager's first getDifference delivers this update
	}
	select {
	case f.incoming <- u:
	default:
		f.wantDifference()
	}
	return nil
}

// filter passes button presses on to the bot, and returns the updates that gotd's updates manager
// needs. It drops updates of channels: MainBot.noteChannels has seen them, and the manager would send
// requests for them.
func (f *feed) filter(list []tg.UpdateClass) []tg.UpdateClass {
	rest := list[:0]
	for _, u := range list {
		if q, ok := u.(*tg.UpdateBotCallbackQuery); ok {
			f.sendPress(q)
			continue
		}
		if _, is := u.(*tg.UpdateChannelTooLong); is {
			continue
		}
		if _, _, _, channel, _ := tg.IsChannelPtsUpdate(u); channel {
			continue
		}
		rest = append(rest, u)
	}
	return rest
}

func (f *feed) sendPress(q *tg.UpdateBotCallbackQuery) {
	p := teleplay.Press{From: f.bot.users.person(q.UserID), Query: q.QueryID, Message: int32(q.MsgID), Data: string(q.Data)}
	select {
	case f.bot.presses <- p:
	default:
		f.bot.connector.Log.Warn("button press dropped, because too many earlier presses wait for the bot", "user", q.UserID)
	}
}

// noteSent tells gotd's updates manager which update numbers (pts) the bot's own request has taken.
// Otherwise the next message to the bot would seem to follow a gap, and the manager would wait half
// a second for the missing update. noteSent never blocks, because its caller may be the goroutine
// that reads the updates.
func (f *feed) noteSent(u tg.UpdatesClass) {
	var list []tg.UpdateClass
	switch u := u.(type) {
	case *tg.UpdateShortSentMessage:
		f.noteOwn(u.Pts, u.PtsCount)
	case *tg.UpdateShort:
		list = []tg.UpdateClass{u.Update}
	case *tg.Updates:
		f.bot.users.add(u.Users)
		list = u.Updates
	case *tg.UpdatesCombined:
		list = u.Updates
	}
	for _, u := range list {
		if pts, count, ok := tg.IsPtsUpdate(u); ok {
			f.noteOwn(pts, count)
		}
	}
}

func (f *feed) noteOwn(pts, count int) {
	select {
	case f.ownUpdates <- ownPts{pts, count}:
	default:
		f.wantDifference()
	}
}

// handleUpdates delivers new messages and edits to the bot. gotd's updates manager calls it from
// one goroutine, with updates in order.
func (f *feed) handleUpdates(ctx context.Context, u tg.UpdatesClass) error {
	us, ok := u.(*tg.Updates)
	if !ok {
		return nil
	}
	f.bot.users.add(us.Users)
	for _, u := range us.Updates {
		if err := f.emitMessage(ctx, u); err != nil {
			return err
		}
	}
	return nil
}

// emitMessage delivers an update to the bot if it is a person's message or an edit of one. It
// ignores other updates.
func (f *feed) emitMessage(ctx context.Context, u tg.UpdateClass) error {
	var m tg.MessageClass
	edited, pts := false, 0
	switch u := u.(type) {
	case *tg.UpdateNewMessage:
		m, pts = u.Message, u.Pts
	case *tg.UpdateEditMessage:
		m, pts, edited = u.Message, u.Pts, true
	}
	msg, ok := m.(*tg.Message)
	if ok {
		f.bot.other.noteMessage(msg)
	}
	if !ok || msg.Out {
		return nil
	}
	peer, ok := msg.PeerID.(*tg.PeerUser)
	if !ok {
		return nil
	}
	out := tgconv.UpdateOf(msg, f.bot.users.person(peer.UserID))
	out.Edited = edited
	out.Mark = f.state.markForPTS(pts)
	return f.emit(ctx, out)
}

// emit delivers u to the bot and records its Mark. After ctx has ended it delivers nothing, because
// no update may follow one that was dropped.
func (f *feed) emit(ctx context.Context, u teleplay.Update) error {
	if ctx.Err() != nil {
		return ctx.Err()
	}
	select {
	case f.bot.updates <- u:
		f.state.setEmitted(u.Mark)
		f.lastMessage.Store(max(f.lastMessage.Load(), u.Message)) // no other goroutine changes lastMessage at the same time, because only one delivers updates
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}
