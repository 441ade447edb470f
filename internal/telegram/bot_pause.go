package telegram

import "time"

// pauseLeft returns how long the bot must still wait before it calls an API method again. A result
// of 0 or less means that the bot may call it now.
func (b *botClient) pauseLeft(method string) time.Duration {
	if method != methodGetFile {
		return b.connector.Keys.waits.end(botMethod{b.bot, method}).Sub(b.connector.Now())
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.pausedUntil[method].Sub(b.connector.Now())
}

// pauseMethod forbids the bot to call an API method for the duration d and up to a tenth longer.
func (b *botClient) pauseMethod(method string, d time.Duration) {
	defer b.onChange()
	defer b.storeWait(method, d)
	until := b.connector.Now().Add(d/2 + jitter(d/2))
	if method != methodGetFile {
		b.connector.Keys.waits.extend(botMethod{b.bot, method}, until)
		return
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	if until.After(b.pausedUntil[method]) {
		b.pausedUntil[method] = until
	}
}

// PauseBot pauses the downloads of a helper bot until the given time, because another node that
// uses the same bot has paused it. A node must report only its own pauses to other nodes. If all
// nodes repeated the reports of others, a pause might never end.
func (p *Pool) PauseBot(bot int64, until time.Time) {
	for _, h := range p.helpers {
		if h.bot == bot {
			h.pauseAsReported(until)
		}
	}
}

// pauseAsReported pauses the bot's downloads until the given time, because another node that uses
// the same bot has paused it. The other node repeats its report, often with a slightly later time,
// so an extension of up to a second is ignored.
func (b *botClient) pauseAsReported(until time.Time) {
	b.mu.Lock()
	changed := until.Sub(b.pausedUntil[methodGetFile]) > time.Second && until.After(b.connector.Now())
	if changed {
		b.pausedUntil[methodGetFile], b.reportedUntil = until, until
	}
	b.mu.Unlock()
	if changed {
		b.onChange()
	}
}

// noChannelTime is how long a bot without access to the storage channel is paused.
const noChannelTime = 5 * time.Minute

// pauseForChannel pauses the bot for noChannelTime (5 minutes), because the bot has no access to
// the storage channel. The pause does not hold for posts that are elsewhere.
func (b *botClient) pauseForChannel(err error) {
	now := b.connector.Now()
	b.mu.Lock()
	alreadyPaused := b.noChannelUntil.After(now)
	b.noChannelUntil = now.Add(noChannelTime)
	b.mu.Unlock()
	if !alreadyPaused {
		b.connector.logOutage("bot has no access to the storage channel", b.bot, err, "retry_in", noChannelTime)
	}
	b.channel.Forget()
	b.onChange()
}
