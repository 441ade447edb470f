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

// This file has the precautions for a storage channel that is public or has auto-delete on. Also, splitBrainGuard.mayPost refuses new files there.

// WriteFile posts a backup. It refuses if the channel is public, because a backup contains all secrets, and its recovery key may leak years
// later. The nodes' disks still get the backup then. It does post if auto-delete is on, because a backup that expires is better than none.
func (c backupChannel) WriteFile(ctx context.Context, id int32, caption, name string, content *io.SectionReader) (int32, error) {
	if err := c.CheckSafety(ctx, 0); errors.Is(err, telegram.ErrPublicChannel) {
		return 0, err
	}
	return c.MainBot.WriteFile(ctx, id, caption, name, content)
}

// watchAutoDelete starts a check of all posts when auto-delete is turned on in the storage channel. The files of posts
// that will expire are then kept at home.
func (p *ChannelParts) watchAutoDelete(ctx context.Context) {
	for was := false; sleep.For(ctx, time.Second) == nil; {
		is := p.Bot.Safety().AutoDelete > 0
		if is && !was {
			p.rounds.Sweep()
		}
		was = is
	}
}

// fileAdded prefetches a new file for its first viewer. If auto-delete has been on in the channel, it also queues a check of whether
// the file's posts will expire. The check that watchAutoDelete starts may have run before these posts were in the catalog.
func (p *ChannelParts) fileAdded(f teleplay.File) {
	prepareNew(p.leader.o.Engine, f)
	if p.Bot.Safety().HadPeriod {
		for _, post := range f.Posts() {
			p.posts.Report(post.Message)
		}
	}
}
