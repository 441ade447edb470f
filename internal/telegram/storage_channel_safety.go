package telegram

import (
	"context"
	"sync"
	"time"

	"github.com/gotd/td/tg"

	"github.com/teleplay/teleplay/internal/teleplay"
)

// Telegram does not tell a bot when the storage channel becomes public or gets an auto-delete period. So the bot asks before it posts.

const (
	// safetyTimeout is short, because a person waits, and a channel that does not answer counts as safe.
	safetyTimeout = 5 * time.Second
	// periodLife is how long the bot relies on a channel having no auto-delete period. Telegram limits that request much more than others.
	periodLife = time.Minute
)

// These errors refuse a new file.
var (
	ErrPublicChannel = teleplay.Fail(teleplay.ErrDenied, "unsafe_channel",
		"The storage channel is public, so everybody could see new files. Ask the owner of this library to make the channel private, and then try again.")
	errAutoDelete = teleplay.Fail(teleplay.ErrDenied, "unsafe_channel",
		"The storage channel has Auto-Delete, so Telegram would delete new files. Ask the owner of this library to turn it off, and then try again.")
)

// Safety is what the main bot has last learned about the settings of the storage channel. The zero value also stands for "unknown".
type Safety struct {
	Public     bool          // everybody can find and read the channel
	AutoDelete time.Duration // after how long Telegram deletes new posts; 0 = never
	HadPeriod  bool          // the bot has seen an auto-delete period since its start, so some posts may expire

	typeRead, periodRead time.Time
}

type knownSafety struct {
	mu sync.Mutex
	Safety
}

// Safety asks nobody.
func (b *MainBot) Safety() Safety {
	b.safety.mu.Lock()
	defer b.safety.mu.Unlock()
	return b.safety.Safety
}

func (b *MainBot) noteType(channel *tg.Channel) {
	b.safety.mu.Lock()
	defer b.safety.mu.Unlock()
	if isPublic(channel) && !b.safety.Public {
		b.checkChannelSoon() // the frequent checks notice the cure
	}
	b.safety.Public, b.safety.typeRead = isPublic(channel), time.Now()
}

func isPublic(channel *tg.Channel) bool { return channel.Username != "" || len(channel.Usernames) > 0 }

func (b *MainBot) notePeriod(period time.Duration) {
	b.safety.mu.Lock()
	defer b.safety.mu.Unlock()
	if b.safety.AutoDelete == 0 && period > 0 {
		b.checkChannelSoon()
	}
	if b.safety.AutoDelete > 0 && period == 0 {
		b.connector.Log.Warn("the auto-delete period of the storage channel is off, but Telegram will still delete the files that were added while it was on",
			"hint", "TelePlay keeps them at home; send them again when they are marked as last copies")
	}
	b.safety.AutoDelete, b.safety.periodRead, b.safety.HadPeriod = period, time.Now(), b.safety.HadPeriod || period > 0
}

// CheckSafety fails with the code unsafe_channel if the storage channel is public or has an auto-delete period. It asks Telegram
// unless the channel was safe less than maxAge ago. Without an answer, the last one counts: for the period only for a while, because a
// post itself says whether it will expire.
func (b *MainBot) CheckSafety(ctx context.Context, maxAge time.Duration) error {
	s := b.Safety()
	askPeriod := s.AutoDelete > 0 || time.Since(s.periodRead) >= periodLife
	if b.Ready() && (s.Public || s.AutoDelete > 0 || time.Since(s.typeRead) >= maxAge) {
		_ = b.callWithin(ctx, safetyTimeout, "check the settings of the storage channel", func(ctx context.Context, api *tg.Client) error {
			channel, err := findChannel(ctx, api, b.connector.apiChannelID())
			if err != nil {
				return err
			}
			b.noteType(channel)
			if askPeriod {
				return b.readPeriod(ctx, api, channel)
			}
			return nil
		})
	}
	switch s = b.Safety(); {
	case s.Public:
		return ErrPublicChannel
	case s.AutoDelete > 0 && time.Since(s.periodRead) < channelInterval:
		return errAutoDelete
	}
	return nil
}

func (b *MainBot) readPeriod(ctx context.Context, api *tg.Client, channel *tg.Channel) error {
	period, err := readAutoDelete(ctx, api, channel.AsInput())
	if err == nil {
		b.notePeriod(period)
	}
	return err
}
