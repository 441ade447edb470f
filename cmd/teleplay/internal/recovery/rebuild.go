package recovery

import (
	"context"
	"fmt"
	"slices"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/cli"
	"github.com/teleplay/teleplay/internal/backup"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/leader"
	"github.com/teleplay/teleplay/internal/telegram"
)

type RebuildCommand struct{}

func (RebuildCommand) Run(ctx context.Context, p *cli.Program) error {
	s, _, problems := config.Read(p.Env, ".")
	if len(problems) > 0 {
		return config.Problems(problems)
	}
	if s.BotToken == "" {
		return cli.Exit(2, "teleplay: rebuild needs TELEGRAM_BOT_TOKEN. Run it on the node that leads.")
	}
	return RebuildWith(ctx, p, &s)
}

// RebuildWith is the command after it has read its settings.
func RebuildWith(ctx context.Context, p *cli.Program, s *config.Settings) error {
	return withLibrary(ctx, s, cli.Log(p, s), "", func(db *catalog.DB, o telegram.Options) error {
		r := &rebuild{program: p, settings: s, db: db, telegram: o}
		return r.run(ctx)
	})
}

// rebuild reads the catalog's storage channel, and then each one to which the library has moved from there. The data
// directory learns of a move before the catalog does, so no node starts with a channel that the library has left.
type rebuild struct {
	program  *cli.Program
	settings *config.Settings
	db       *catalog.DB
	telegram telegram.Options
	bot      *Bot // nil = none runs
	result   backup.Result
}

func (r *rebuild) run(ctx context.Context) error {
	defer r.disconnect()
	s, out := r.settings, r.program.Stdout
	if err := r.skipLostChannel(ctx); err != nil {
		return err
	}
	if err := r.connect(ctx, s.Storage().Current()); err != nil {
		return err
	}
	if err := r.chooseGeneration(ctx); err != nil {
		return err
	}
	if err := r.bot.bind(ctx, s, r.db); err != nil {
		return err
	}
	for more := true; more; {
		var err error
		if more, err = r.step(ctx); err != nil {
			return fmt.Errorf("the rebuild is not complete; run it again to continue: %w", err)
		}
	}
	if err := printRecovered(ctx, out, r.db, r.result); err != nil {
		return err
	}
	fmt.Fprintln(out, "A rebuild reads only the storage channel. If a lost library had attached other channels, attach them again under Settings.")
	fmt.Fprintln(out, "The library has each file of the channel. Start the node with: teleplay serve")
	return nil
}

// chooseGeneration lets a new library lead. Other nodes may remember a later generation of the lost one than this command can
// see. So may this node, if only its service has CLUSTER_SECRET.
func (r *rebuild) chooseGeneration(ctx context.Context) error {
	if own, err := r.db.Lineage(ctx); err != nil || own.ListKey != nil {
		return err
	}
	if err := r.db.AdoptGeneration(ctx, r.settings.KnownGeneration()); err != nil {
		return err
	}
	return r.db.BeginGeneration(ctx, 0, r.bot.ServerTime(), true)
}

// skipLostChannel is for settings with a channel that the catalog does not know. If the catalog's channel names that one, or a
// lost one that can name no further one, the library continues there.
func (r *rebuild) skipLostChannel(ctx context.Context) error {
	given := int64(r.settings.Channel)
	storage, err := r.db.Storage(ctx)
	if err != nil || storage.First == 0 || storage.Has(given) {
		return err
	}
	if err := r.connect(ctx, storage.Current()); lacksRights(err) {
		return nil // bind says what to do
	} else if err != nil {
		return err
	}
	to, err := r.movedTo(ctx)
	if err != nil || to == 0 || storage.Has(to) {
		return err
	}
	if err := r.connect(ctx, to); to != given && !lacksRights(err) {
		return err
	}
	if err := r.connect(ctx, given); err != nil {
		return err
	}
	storage.Later = slices.Compact(slices.Concat(storage.Later, []int64{to, given}))
	err = r.settings.SaveStorage(storage)
	r.settings.UseFirstChannel()
	return err
}

// connect makes r.bot the bot for a channel.
func (r *rebuild) connect(ctx context.Context, channel int64) (err error) {
	if r.bot != nil && r.telegram.Channel == channel {
		return nil
	}
	r.disconnect()
	r.telegram.Channel = channel
	if r.bot, err = StartBot(ctx, r.telegram, r.settings.BotToken); err != nil && channel != int64(r.settings.Channel) {
		return fmt.Errorf("the library has moved to the channel %d: %w", channel, err)
	}
	return err
}

func (r *rebuild) disconnect() {
	if r.bot != nil {
		r.bot.Stop()
		r.bot = nil
	}
}

// step reads the catalog's storage channel, and switches to the next one if there is one.
func (r *rebuild) step(ctx context.Context) (more bool, err error) {
	storage, err := r.db.Storage(ctx)
	if err != nil {
		return false, err
	}
	from, ahead := storage.Current(), leader.ForgottenMoves(r.settings.Storage(), storage)
	if err = r.connect(ctx, from); err == nil {
		err = r.readPosts(ctx)
	} else if lacksRights(err) && len(ahead) > 0 {
		fmt.Fprintf(r.program.Stdout, "The bot cannot use the former channel %d, so only the files that have moved come back.\n", from)
		err = r.db.MarkChannelMissing(ctx, from)
	}
	if err != nil {
		return false, err
	}
	if len(ahead) == 0 {
		to, err := r.movedTo(ctx)
		if err != nil || to == 0 || storage.Has(to) {
			return false, err
		}
		if err := r.connect(ctx, to); lacksRights(err) {
			return false, fmt.Errorf("%w. If that channel is lost, set TELEGRAM_STORAGE_CHANNEL_ID to the library's last one", err)
		} else if err != nil {
			return false, err
		}
		ahead = []int64{to}
		storage.Later = slices.Concat(storage.Later, ahead)
		if err := r.settings.SaveStorage(storage); err != nil {
			return false, err
		}
	}
	fmt.Fprintf(r.program.Stdout, movedText, from, ahead[0])
	return true, r.db.SwitchChannel(ctx, ahead[0])
}

// movedTo returns the channel that the lists of backups name; 0 = none. The lost library had another key, and this one
// may have a list of its own by now.
func (r *rebuild) movedTo(ctx context.Context) (int64, error) {
	state, err := r.db.BackupState(ctx)
	if err != nil {
		return 0, err
	}
	if to, err := backup.MovedTo(ctx, r.bot, backup.Key{}, state.List); err != nil || to != 0 || state.OtherList == 0 {
		return to, err
	}
	return backup.MovedTo(ctx, r.bot, backup.Key{}, state.OtherList)
}

func (r *rebuild) readPosts(ctx context.Context) error {
	done, err := r.db.RebuiltTo(ctx)
	if err != nil {
		return err
	}
	if done > 0 {
		fmt.Fprintf(r.program.Stderr, "continuing after post %d\n", done)
	}
	received, err := r.bot.ReceivedFiles(ctx, 0)
	if err != nil {
		return err
	}
	report := cli.ProgressLines(r.program.Stderr, "read %d of %d posts")
	result, err := r.bot.recoverPosts(ctx, r.settings, r.db, backup.Recovery{
		Received: received, From: done + 1,
		Progress:   func(done, all int32) error { report(done, all); return nil },
		Checkpoint: func(done int32) error { return r.db.SetRebuiltTo(ctx, done) },
	})
	if err != nil {
		return err
	}
	addResult(&r.result, result)
	return r.db.SetRebuiltTo(ctx, 0)
}
