package server

import (
	"context"
	"errors"
	"io"
	"time"

	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// A storage channel that is public or has an auto-delete period gets no new files: see mayPost. This file has the rest.

// AlarmPublicChannel says that everybody can read the storage channel. The other two are its texts.
const (
	AlarmPublicChannel   = "public_channel"
	PublicChannelProblem = "The storage channel is public, so everybody can see its files, and TelePlay stores no new files and backups there"
	PublicChannelCure    = "In Telegram, open the channel's settings and change its type to private."
)

// WriteFile publishes no backup, because it has all secrets, and a recovery key may leak years later. The nodes still get their copies.
// An auto-delete period stops no backup: most replace the file of an older post, and one that expires is better than none.
func (c backupChannel) WriteFile(ctx context.Context, id int32, caption, name string, content *io.SectionReader) (int32, error) {
	if err := c.CheckSafety(ctx, 0); errors.Is(err, telegram.ErrPublicChannel) {
		return 0, err
	}
	return c.MainBot.WriteFile(ctx, id, caption, name, content)
}

// watchAutoDelete has all posts read when the storage channel gets an auto-delete period, so that those that will expire are kept at home.
func (l *LeaderTasks) watchAutoDelete(ctx context.Context) {
	for was := false; sleep.For(ctx, time.Second) == nil; {
		is := l.bot.Safety().AutoDelete > 0
		if is && !was {
			l.rounds.Sweep()
		}
		was = is
	}
}

// fileAdded prepares a new file for its first viewer. It has its posts read if they may expire, because the sweep may have passed them.
func (l *LeaderTasks) fileAdded(f teleplay.File) {
	prepareNew(l.o.Engine, f)
	if l.bot.Safety().HadPeriod {
		for _, post := range f.Posts() {
			l.posts.Report(post.Message)
		}
	}
}
