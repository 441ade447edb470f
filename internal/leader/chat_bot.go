package leader

import (
	"cmp"
	"context"
	"time"

	"github.com/teleplay/teleplay/bot"
	"github.com/teleplay/teleplay/internal/attach/follow"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/move"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// newChatBot creates the bot that answers people in their Telegram chats.
func (p *ChannelParts) newChatBot(guard splitBrainGuard, channels *follow.Service) *bot.Bot {
	l, s := p.leader, p.leader.o.Settings
	replyInterval := time.Second // Telegram allows about one message a second in each chat
	if s.DC != "" {
		// TELEGRAM_DC_ADDR is set, so the bot talks to another server instead of Telegram. Such a server usually has no rate limit for messages.
		replyInterval = 0
	}
	return bot.New(bot.Options{
		Catalog:         l.DB,
		Feed:            guard.bot,
		Talk:            guard.bot,
		Storage:         guardedStorage{guard.bot, guard, l},
		StorageChannels: p.storage,
		StoreFile:       guard.storeFile,
		FileAdded:       p.fileAdded,
		Keeper:          l.keeper,
		Channels:        channels,
		Rescue:          chatRescue{p},
		SetCommandsIn:   guard.bot.SetCommandsIn,
		Share:           l.o.API.Share,
		Creator:         p.creator,
		LinkURL:         l.o.API.LinkURL,
		HouseOf:         l.houseOf,
		HTTPSOrigin:     l.o.Cluster.HTTPS.Origin,

		Restored:      p.restored,
		Node:          s.Name(),
		WebBase:       string(s.WebBase),
		Allowed:       s.AuthUsers,
		Admins:        s.AdminUsers,
		NoCodes:       s.LegacyApps&config.AllowBareCode == 0,
		ReplyInterval: replyInterval,
		Log:           l.o.Log,
	})
}

// chatRescue implements bot.Rescue, with which people recover from a lost storage channel by chatting with the bot. They
// can move the library to a new channel, and upload again the files whose only remaining copy is on the nodes' disks.
type chatRescue struct{ p *ChannelParts }

func (r chatRescue) IsStorageLost(ctx context.Context) bool { return r.p.refusals.IsRefusedNow(ctx) }

func (r chatRescue) checkPerson(ctx context.Context, person, channel int64) error {
	if admin, err := r.p.channels.Telegram().IsAdmin(ctx, channel, person); err != nil || !admin {
		return cmp.Or(err, unsuitableChannel("You are not an administrator of this channel. Create a new channel."))
	}
	return nil
}

func (r chatRescue) PreviewMove(ctx context.Context, person, channel int64) (move.Preview, error) {
	if err := r.checkPerson(ctx, person, channel); err != nil {
		return move.Preview{}, err
	}
	return r.p.mover.Preview(ctx, channel)
}

func (r chatRescue) StartMove(ctx context.Context, person, channel int64) error {
	if err := r.checkPerson(ctx, person, channel); err != nil {
		return err
	}
	err := r.p.mover.Start(ctx, channel)
	// Ignore the error if the storage channel was just switched: the switch itself stops the chat bot, which cancels ctx and makes Start return an error.
	if ctx.Err() != nil && r.p.leader.hasJustSwitched() {
		return nil
	}
	return err
}

func (r chatRescue) SendLastCopies(ctx context.Context, user teleplay.User) (int, error) {
	copies, err := r.p.leader.DB.Keeps.LastCopies(ctx, user.ID, 0)
	if err != nil {
		return 0, err
	}
	return len(copies.Files), r.p.mover.SendAll(ctx, copies.Files)
}

func (r chatRescue) CountTrashedLastCopies(ctx context.Context, user int32) (int, error) {
	copies, err := r.p.leader.DB.Keeps.LastCopies(ctx, user, 0)
	return len(copies.InTrash), err
}

func (p *ChannelParts) creator(ctx context.Context) (teleplay.Person, error) {
	return p.Bot.Creator(ctx, p.storage.Current())
}
