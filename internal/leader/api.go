package leader

import (
	"context"
	"time"

	"github.com/teleplay/teleplay/internal/attach"
	"github.com/teleplay/teleplay/internal/library"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/node/api"
)

// serveAPI gives the API this leader's parts, so that it handles all requests locally and forwards none.
func (p *ChannelParts) serveAPI(ctx context.Context) error {
	l := p.leader
	end, err := l.o.API.Lead(ctx, api.Leader{
		Catalog:      l.DB,
		Services:     p.libraryServices(),
		Bot:          p.botAccount,
		TrashLife:    time.Duration(l.o.Settings.TrashDays),
		Checks:       p.readyChecks(),
		Backup:       p.backupStatus,
		BackUpNow:    p.Backups.CopyNow,
		RecoveryKeys: keyChanger{l.o.Settings, p.Backups},
		Lookups:      l.lookups,
		Keeper:       l.keeper,
	})
	if err != nil {
		return err
	}
	return l.addAPIEnd(end)
}

func (p *ChannelParts) libraryServices() library.Services {
	l := p.leader
	return library.Services{
		Prepare:          filePreparer(l.DB, l.o.Engine),
		PrepareLikely:    l.noteLikely,
		HeadStart:        l.headStarts.Start,
		PrepareNext:      l.o.Bots.Pool.PrefetchReferences,
		Opened:           openedNoter(l.DB, l.o.Log),
		Watched:          l.watchers.Progress,
		Safety:           l.keeper.Safety,
		ChannelRefused:   l.channelRefused,
		StorageLoss:      func() attach.Loss { return l.Current().refusals.Record().Loss },
		LostChannels:     p.channels.Lost,
		AddImportDetails: detailsLoader(l.DB, l.o.Bots.Pool, l.o.Log),
		StoredContents:   l.contents.Stored,
		StoredFacts:      l.contents.StoredFacts,
		CompleteFacts:    l.contents.CompleteFacts,
		FoundSkips:       l.skips.Skips,
		Prober:           l.o.Converter,
		Receiver:         p.Uploads,
		CheckUploads:     p.checkUploads,
		ReadBack:         p.readBack.Read,
		AtRisk:           p.posts.AtRisk,
		Channels:         p.channels,
		Mover:            p.mover,
		ServerSettings:   l.limits.Page(l.o.Changes, l.planner),
		Machines:         l.machines,
	}
}

// readyChecks returns the leader's checks for GET /ready.
func (p *ChannelParts) readyChecks() map[string]func(context.Context) error {
	l := p.leader
	return map[string]func(context.Context) error{
		"catalog": func(ctx context.Context) error {
			_, _, err := l.DB.Mark(ctx)
			return err
		},
		"bot": func(context.Context) error {
			return errorUnless(p.Bot.Ready() || l.hasJustSwitched(), "The bot is not connected to Telegram.")
		},
		"channel": func(context.Context) error {
			_, ok := p.Bot.Channel()
			return errorUnless(ok || l.hasJustSwitched(), "The bot cannot use the storage channel.")
		},
	}
}

// errorUnless returns nil if ok is true. Otherwise it returns an error with the text that /ready shows to the operator.
func errorUnless(ok bool, why string) error {
	if ok {
		return nil
	}
	return teleplay.Fail(teleplay.ErrUnavailable, "upstream_busy", why)
}
