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

// WriteFile posts a backup in the storage channel, unless the channel is public. A backup contains all secrets, and
// anybody could save a public one and decrypt it if the recovery key leaks years later. The nodes still save a refused
// backup on their disks. Auto-delete is no reason to refuse, because a backup that expires is better than none.
func (c backupChannel) WriteFile(ctx context.Context, id int32, caption, name string, content *io.SectionReader) (int32, error) {
	if err := c.CheckSafety(ctx, 0); errors.Is(err, telegram.ErrPublicChannel) {
		return 0, err
	}
	return c.MainBot.WriteFile(ctx, id, caption, name, content)
}

// watchAutoDelete starts a check of all posts when somebody turns on Telegram's auto-delete in the storage channel. For
// each post that Telegram is going to delete, the check makes the nodes keep the file on their disks.
func (p *ChannelParts) watchAutoDelete(ctx context.Context) {
	for was := false; sleep.For(ctx, time.Second) == nil; {
		is := p.Bot.Safety().AutoDelete > 0
		if is && !was {
			p.rounds.Sweep()
		}
		was = is
	}
}

// fileAdded prefetches a new file for its first viewer. If the storage channel has had auto-delete on, it also queues a check of whether
// Telegram is going to delete the file's posts. watchAutoDelete alone would miss posts that were added to the catalog after its own check.
func (p *ChannelParts) fileAdded(f teleplay.File) {
	if f.Kind != teleplay.Image { // photos arrive in thousands, and a viewer sees the thumbnail while one loads
		p.leader.o.Engine.Prepare(f, 0)
	}
	if p.Bot.Safety().HadPeriod {
		for _, post := range f.Posts() {
			p.posts.Report(post.Message)
		}
	}
}
