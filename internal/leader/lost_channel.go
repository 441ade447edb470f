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

// newRefusals creates the service that declares a storage channel lost if Telegram keeps denying the bots access to it.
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

// readPosts reads posts of a channel with the main bot. postcheck.Surveys uses it to check whether a sample of the posts still have their files.
func (p *ChannelParts) readPosts(ctx context.Context, channel int64, ids []int32) ([]teleplay.Post, int32, error) {
	return p.channels.Telegram().Posts(ctx, channel, ids)
}

// noteLoss triggers new checks of a channel. It is called when a sample of the channel's posts shows that most have lost
// their files, and again when a later sample shows that the files are back.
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

// explainRefusal asks Telegram why the bots have no access to a channel, and returns the cause. It returns the zero Loss if the main bot does have access.
func (p *ChannelParts) explainRefusal(ctx context.Context, channel int64) (attach.Loss, error) {
	ctx, cancel := context.WithTimeout(ctx, cluster.ChannelCallTimeout)
	defer cancel()
	_, err := p.Bot.Channels().Describe(ctx, channel)
	if errors.Is(err, attach.ErrNoAccess) {
		return attach.LossOf(err), nil
	}
	return attach.Loss{}, err
}

// mainBotAnswer returns whether the main bot has access to the storage channel: Admitted, Refused, or Silent if that is
// unknown. It uses the bot's last known state, and does not call Telegram.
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

// channelRefused returns the time since which Telegram has denied all bots access to the storage channel, or the zero time if it does not deny them.
// The second result is true once the denial has lasted ten minutes.
func (l *Leader) channelRefused() (since time.Time, lost bool) {
	r := l.Current().refusals.Record()
	return r.Since, r.Lost
}
