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

// newRefusals returns the part that notices the loss of a storage channel.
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
		Tell:    func(ctx context.Context, text string) error { return p.channelMessages.StorageAlarm(ctx, text) },
		Survey:  surveys.Loss,
		Explain: p.explainRefusal,
		DataDir: string(o.Settings.DataDir),
		Log:     o.Log,
	})
}

// readPosts implements postcheck.Surveys.Posts.
func (p *ChannelParts) readPosts(ctx context.Context, channel int64, ids []int32) ([]teleplay.Post, int32, error) {
	return p.channels.Telegram().Posts(ctx, channel, ids)
}

// noteLoss implements postcheck.Surveys.Changed. A survey has found that most posts of a channel have lost their files, or have them again.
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

// explainRefusal implements refusal.Options.Explain.
func (p *ChannelParts) explainRefusal(ctx context.Context, channel int64) (attach.Loss, error) {
	ctx, cancel := context.WithTimeout(ctx, cluster.ChannelCallTimeout)
	defer cancel()
	_, err := p.Bot.Channels().Describe(ctx, channel)
	if errors.Is(err, attach.ErrNoAccess) {
		return attach.LossOf(err), nil
	}
	return attach.Loss{}, err
}

// mainBotAnswer implements refusal.Options.MainBot.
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

// channelRefused returns since when the storage channel refuses all bots; zero = it does not. lost is true after ten minutes of that.
func (l *Leader) channelRefused() (since time.Time, lost bool) {
	r := l.Current().refusals.Record()
	return r.Since, r.Lost
}
