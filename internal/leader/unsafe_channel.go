package leader

import (
	"context"
	"errors"
	"io"
	"time"

	"github.com/teleplay/teleplay/internal/sleep"
	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// A storage channel that is public or has an auto-delete period gets no new files: see splitBrainGuard.mayPost. This file has the rest.

// WriteFile publishes no backup, because it has all secrets, and a recovery key may leak years later. The nodes still get their copies.
// An auto-delete period stops no backup: most replace the file of an older post, and one that expires is better than none.
func (c backupChannel) WriteFile(ctx context.Context, id int32, caption, name string, content *io.SectionReader) (int32, error) {
	if err := c.CheckSafety(ctx, 0); errors.Is(err, telegram.ErrPublicChannel) {
		return 0, err
	}
	return c.MainBot.WriteFile(ctx, id, caption, name, content)
}

// watchAutoDelete has all posts read when the storage channel gets an auto-delete period, so that those that will expire are kept at home.
func (p *ChannelParts) watchAutoDelete(ctx context.Context) {
	for was := false; sleep.For(ctx, time.Second) == nil; {
		is := p.Bot.Safety().AutoDelete > 0
		if is && !was {
			p.rounds.Sweep()
		}
		was = is
	}
}

// fileAdded prepares a new file for its first viewer. It has its posts read if they may expire, because the sweep may have passed them.
func (p *ChannelParts) fileAdded(f teleplay.File) {
	prepareNew(p.leader.o.Engine, f)
	if p.Bot.Safety().HadPeriod {
		for _, post := range f.Posts() {
			p.posts.Report(post.Message)
		}
	}
}
