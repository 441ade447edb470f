package leader

import (
	"cmp"
	"context"
	"errors"
	"time"

	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/backup"
	"github.com/teleplay/teleplay/internal/cluster"
	"github.com/teleplay/teleplay/internal/ingest/postcheck"
	"github.com/teleplay/teleplay/internal/move/refusal"
	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// newRefusals creates the watch that detects the loss of a storage channel from Telegram refusing the bots.
func (p *ChannelParts) newRefusals(mainBot *telegram.MainBot, backups *backup.Scheduler, surveys *postcheck.Surveys) *refusal.Watch {
	db, o := p.leader.DB, p.leader.o
	return refusal.New(refusal.Options{
		Storage: p.storage,
		MainBot: p.mainBotAnswer,
		Ask:     o.Bots.AskAll,
		Unmoved: db.Keeps.UnmovedChannels,
		Unsent:  db.Keeps.HasUnsent,
		BackUp:  backups.NoteRefusal,
		Now:     func() time.Time { return cmp.Or(mainBot.ServerTime(), time.Now()) },
		Tell:    func(ctx context.Context, text string) error { return p.chatBot.TellStorageAlarm(ctx, text) },
		Survey:  surveys.Loss,
		Explain: p.explainRefusal,
		DataDir: string(o.Settings.DataDir),
		Log:     o.Log,
	})
}

// readPosts reads posts of a channel with the main bot, for the samples of postcheck.Surveys.
func (p *ChannelParts) readPosts(ctx context.Context, channel int64, ids []int32) ([]teleplay.Post, int32, error) {
	return p.channels.Telegram().Posts(ctx, channel, ids)
}

// noteLoss is called when a sample shows that most posts of a channel have lost their files, or that the files are back. It triggers
// new checks of that channel.
func (p *ChannelParts) noteLoss(channel int64, loss attach.Loss) {
	p.channels.LookAt(channel)
	if channel == p.storage.Current() {
		p.Bot.Channels().SetStorageLoss(loss)
		p.refusals.Doubt()
		if loss.Cause != attach.Blocked {
			p.rounds.Sweep()
		}
	}
}

// explainRefusal asks Telegram why a channel refuses the bots. It returns the zero Loss if the main bot has access.
func (p *ChannelParts) explainRefusal(ctx context.Context, channel int64) (attach.Loss, error) {
	ctx, cancel := context.WithTimeout(ctx, cluster.ChannelCallTimeout)
	defer cancel()
	_, err := p.Bot.Channels().Describe(ctx, channel)
	if errors.Is(err, attach.ErrNoAccess) {
		return attach.LossOf(err), nil
	}
	return attach.Loss{}, err
}

// mainBotAnswer reports whether the storage channel admits the main bot. It uses the bot's last known state, and does not call Telegram.
func (p *ChannelParts) mainBotAnswer() refusal.Answer {
	check, canPost := p.Bot.Channel()
	switch state := p.Bot.Status(); {
	case check.Problem == posts.NotInStorage, state.OnlyStorageLost:
		return refusal.Refused
	case state.State == "out", !canPost && check.Problem == "":
		return refusal.Silent
	}
	return refusal.Admitted
}

// channelRefused returns since when the storage channel has refused all bots, or the zero time. lost is true once that has lasted ten minutes.
func (l *Leader) channelRefused() (since time.Time, lost bool) {
	r := l.Current().refusals.Record()
	return r.Since, r.Lost
}
