package server

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"sync"
	"time"

	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/ingest/postcheck"
	"github.com/teleplay/teleplay/internal/move/refusal"
	"github.com/teleplay/teleplay/internal/posts"
	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// addRefusals adds the part that notices the loss of a storage channel.
func (l *LeaderTasks) addRefusals() {
	db := l.DB
	l.refusals = refusal.New(refusal.Options{
		Storage: l.storage,
		MainBot: l.mainBotAnswer,
		Ask:     l.askAllBots,
		Unmoved: db.Keeps.UnmovedChannels,
		Unsent:  db.Keeps.HasUnsent,
		BackUp:  l.Backups.NoteRefusal,
		Now:     func() time.Time { return cmp.Or(l.bot.ServerTime(), time.Now()) },
		Tell: func(ctx context.Context, text string) error {
			return l.channelMessages.StorageAlarm(ctx, text)
		},
		Survey:  l.surveys.Loss,
		Explain: l.explainRefusal,
		DataDir: string(l.o.Settings.DataDir),
		Log:     l.o.Log,
	})
}

// addSurveys adds the part that notices when most posts of any channel have lost their files.
func (l *LeaderTasks) addSurveys() {
	l.surveys = &postcheck.Surveys{
		Sample: l.DB.PostChecks.Sample,
		Posts: func(ctx context.Context, channel int64, ids []int32) ([]teleplay.Post, int32, error) {
			return l.channels.Telegram().Posts(ctx, channel, ids)
		},
		Changed: func(channel int64, loss attach.Loss) {
			l.channels.LookAt(channel)
			if channel == l.storage.Current() {
				l.bot.Channels().SetStorageLoss(loss)
				l.refusals.Doubt()
				if loss.Cause != attach.Blocked {
					l.rounds.Sweep()
				}
			}
		},
	}
}

// explainRefusal implements refusal.Options.Explain.
func (l *LeaderTasks) explainRefusal(ctx context.Context, channel int64) (attach.Loss, error) {
	ctx, cancel := context.WithTimeout(ctx, channelCallTimeout)
	defer cancel()
	_, err := l.bot.Channels().Describe(ctx, channel)
	if errors.Is(err, attach.ErrNoAccess) {
		return attach.LossOf(err), nil
	}
	return attach.Loss{}, err
}

// ChannelRefused returns since when the storage channel refuses all bots; zero = it does not. lost is true after ten minutes of that.
func (l *LeaderTasks) ChannelRefused() (since time.Time, lost bool) {
	r := l.Current().refusals.Record()
	return r.Since, r.Lost
}

// mainBotAnswer implements refusal.Options.MainBot.
func (l *LeaderTasks) mainBotAnswer() refusal.Answer {
	check, canPost := l.bot.Channel()
	switch state := l.bot.Status(); {
	case check.Problem == posts.NotInStorage, state.OnlyStorageLost:
		return refusal.Refused
	case state.State == "out", !canPost && check.Problem == "":
		return refusal.Silent
	}
	return refusal.Admitted
}

func (l *LeaderTasks) askAllBots(ctx context.Context, channel int64) refusal.Answers {
	answers := askBots(ctx, l.o.Pool, channel)
	if answers.Together() != refusal.Admitted && l.o.AskOtherBots != nil {
		l.o.AskOtherBots(ctx, channel, answers)
	}
	return answers
}

func askBots(ctx context.Context, pool *telegram.Pool, channel int64) refusal.Answers {
	answers, admitted := refusal.Answers{}, pool.Admitted(ctx, channel)
	for _, b := range pool.Status() {
		switch in, answered := admitted[b.Bot]; {
		case in:
			answers[b.Bot] = refusal.Admitted
		case answered:
			answers[b.Bot] = refusal.Refused
		case b.State != "out":
			answers[b.Bot] = refusal.Silent
		}
	}
	return answers
}

// askOtherBots adds the answers of the other nodes' bots. It leaves out nodes that do not answer.
func (c *cluster) askOtherBots(ctx context.Context, channel int64, answers refusal.Answers) {
	var mu sync.Mutex
	c.withOtherNodes(ctx, func(ctx context.Context, node string) {
		var theirs refusal.Answers
		if c.call(ctx, node, "admitted", channel, &theirs) != nil {
			return
		}
		mu.Lock()
		defer mu.Unlock()
		for bot, answer := range theirs {
			answers[bot] = max(answers[bot], answer)
		}
	})
}

// withOtherNodes runs call for all other nodes at once, for at most channelCallTimeout.
func (c *cluster) withOtherNodes(ctx context.Context, call func(ctx context.Context, node string)) {
	if c.ring == nil {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, channelCallTimeout)
	defer cancel()
	var calls sync.WaitGroup
	for _, node := range c.otherNodes() {
		calls.Go(func() { call(ctx, node) })
	}
	calls.Wait()
}

// handleAdmitted tells the leader what Telegram says to the bots of this node about a channel.
func (c *cluster) handleAdmitted(ctx context.Context, _ [32]byte, body []byte) ([]byte, error) {
	channel, pool, err := c.readChannelCall(body)
	if err != nil {
		return nil, err
	}
	return json.Marshal(askBots(ctx, pool, channel))
}
