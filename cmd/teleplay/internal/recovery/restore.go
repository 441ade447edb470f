package recovery

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/cli"
	"github.com/teleplay/teleplay/internal/backup"
	"github.com/teleplay/teleplay/internal/cluster/machines"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/teleplay"
	"github.com/teleplay/teleplay/ring"
)

type RestoreCommand struct {
	File   string `arg:"" optional:"" help:"A file from teleplay backup or from DATA_DIR/backups of a node. Without it, restore takes the newest backup there or in the channel."`
	Before string `placeholder:"DATE" help:"Take the newest backup that was made before this day, like 2026-03-31."`
}

// Restore is one restore, by teleplay restore or in the guided set-up. It builds the whole library in a temporary
// directory, and then stores it in one transaction. So after an error or a crash it can simply be run again.
type Restore struct {
	Program  *cli.Program // its stdout gets the report, and its stderr the progress
	Settings *RestoreSettings
	Log      *slog.Logger
	Dir      string
	Bot      *Bot // nil before the first connection to Telegram, and after a refusal
	botName  string
	Telegram telegram.Options // for logIn

	StartBot func(ctx context.Context, channel int64) (*Bot, error) // nil = logIn

	OnlyFile bool // the operator has chosen the backup
	found    foundBackup
	channels []VisitedChannel // in the order in which the library has used them
	Replaced PresentLibrary

	ownDatabase bool        // see MakeCurrent
	catchesUp   bool        // see CatchUpAfter
	target      *catalog.DB // the node's database, if the caller holds its lease
	ownBackup   time.Time   // when the node's own database has made its last backup
	lacksAccess bool        // the other database has a newer backup that cannot be read
	compared    time.Time   // when the newest backup in the channel was made; zero = Finish has seen none
	newest      *catalog.DB // a backup that is newer than the restored one, during Finish; nil = there is none
}

func (c *RestoreCommand) Run(ctx context.Context, p *cli.Program) error {
	before, err := c.checkArguments()
	if err != nil {
		return err
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	settings, err := NewRestoreSettings(ctx, p)
	if err != nil {
		return err
	}
	s := &settings.Settings
	unlock, err := config.LockDataDir(string(s.DataDir))
	if err != nil {
		return err
	}
	defer unlock()
	present, err := CheckRestoreTarget(ctx, s)
	if err != nil {
		return err
	}
	if err := settings.AskKey(ctx); err != nil {
		return err
	}
	if err := settings.askToReplace(ctx, present); err != nil {
		return err
	}
	r := &Restore{Program: p, Settings: settings, Log: cli.Log(p, s), Replaced: present, OnlyFile: c.File != ""}
	if r.Dir, err = backup.TempDir(string(s.DataDir)); err != nil {
		return err
	}
	defer r.Close()
	if c.File != "" {
		err = r.ReadFile(ctx, cli.PastedPath(c.File), before)
	} else {
		err = r.ReadHome(ctx, before)
	}
	if err == nil {
		err = r.askForChannel(ctx, before)
	}
	if errors.Is(err, ErrWrongChannel) {
		return cli.Exit(2, fmt.Sprintf(
			"teleplay: the recovery key is for the channel %d, but TELEGRAM_STORAGE_CHANNEL_ID is %d. Remove this setting, or use the key of that channel's library.",
			settings.Key.Channel, settings.Named))
	} else if errors.Is(err, ErrNoBackup) {
		return fmt.Errorf(
			"%w. If the key was changed, try the other one. If the library has moved, set TELEGRAM_STORAGE_CHANNEL_ID to its last channel. "+
				"Its other nodes have backups in DATA_DIR/backups. To get the files back without names and folders, run teleplay setup and then teleplay rebuild",
			err)
	} else if err != nil {
		return err
	}
	if err := r.Finish(ctx); err != nil {
		return err
	}
	fmt.Fprintf(p.Stdout,
		"The library is restored, for the address %s. Make sure that the old machine is off, and start the node with: teleplay serve\n",
		s.WebBase)
	return nil
}

// checkArguments returns the time before which the copy must have been made; zero = any.
func (c *RestoreCommand) checkArguments() (before time.Time, err error) {
	if info, err := os.Stat(cli.PastedPath(c.File)); c.File != "" && (err != nil || info.IsDir()) {
		if _, err := backup.ParseKey(c.File); err == nil {
			return before, cli.Exit(2, "teleplay: other users of this machine can see arguments. Run teleplay restore without the key; it asks for it.")
		}
		return before, cli.Exit(2, fmt.Sprintf("teleplay: there is no file %s that this user can read.", c.File))
	}
	if c.Before == "" {
		return before, nil
	}
	if before, err = time.ParseInLocation("2006-1-2", c.Before, time.Local); err != nil || c.File != "" {
		return before, cli.Exit(2, "teleplay: --before needs a day like 2026-03-31, and works only without a file.")
	}
	return before, nil
}

func (r *Restore) Close() {
	if r.Bot != nil {
		r.Bot.Stop()
	}
	os.RemoveAll(r.Dir)
}

// OpenCopy makes a temporary library from the copy, in place of that of an earlier call.
func (r *Restore) OpenCopy(ctx context.Context, path string) (*catalog.DB, teleplay.CopyInfo, error) {
	return openCopyIn(ctx, filepath.Join(r.Dir, "library"), path)
}

func openCopyIn(ctx context.Context, dir, path string) (*catalog.DB, teleplay.CopyInfo, error) {
	if err := errors.Join(os.RemoveAll(dir), os.Mkdir(dir, 0o700)); err != nil {
		return nil, teleplay.CopyInfo{}, err
	}
	return catalog.OpenCopy(ctx, path, catalog.Options{URL: "sqlite:///" + filepath.Join(dir, config.DefaultDatabase)})
}

// Finish opens the copy, compares it with the channel, and stores the settings and the library.
func (r *Restore) Finish(ctx context.Context) (err error) {
	db, info, err := r.OpenCopy(ctx, r.CopyPath())
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, db.Close()) }()
	out, s := r.Program.Stdout, &r.Settings.Settings
	if !r.ownDatabase {
		fmt.Fprintf(out, "Restoring the backup of %s.\n", cli.LocalTime(info.Made))
	}
	if r.found.file != "" && !r.OnlyFile {
		fmt.Fprintf(out, "It is the file %s.\n", r.found.file)
	}
	newest, err := r.keepAccessEnded(ctx, db, info)
	if r.newest != nil {
		defer r.newest.Close()
	}
	if err != nil {
		return fmt.Errorf("nothing was restored, so try again: %w", err)
	}
	if s.IsFormerLeader() || (r.Replaced.Channel == r.Settings.Key.Channel && r.Replaced.Generation < newest.Generation) {
		for _, name := range r.Settings.dropOutdated(newest.Settings) {
			fmt.Fprintf(out, "Important: the environment or the file .env sets %s, but the library has had another value since. Check it.\n", name)
		}
	}
	if err := r.Settings.AddFromBackup(newest.Settings); err != nil {
		return err
	}
	newBot := false
	if err := db.Bind(ctx, s.BotToken.Bot(), int64(s.Channel), func() error { newBot = true; return nil }); err != nil { // connect has checked the bot
		return err
	}
	result, err := r.compareChannels(ctx, db, info.Made, newBot)
	if err == nil {
		err = r.carryOver(ctx, db, info.Made, newest.Made)
	}
	if err == nil {
		err = db.SettleEarlierPeople(ctx, r.Settings.wasOpen(info.Settings))
	}
	if err == nil {
		err = r.markGeneration(ctx, db, result.NewestPost)
	}
	if err != nil {
		return fmt.Errorf("nothing was restored, so try again: %w", err)
	}
	if err := r.keepReplaced(ctx); err != nil {
		return err
	}
	ctx = context.WithoutCancel(ctx) // with the settings but without the library, the node would start with an empty one
	if err := r.store(ctx, db); err != nil {
		return err
	}
	if state, err := db.BackupState(ctx); err != nil {
		return err
	} else if backup.KeyOf(state) != r.Settings.Key {
		fmt.Fprintln(out, "Important: this library has another recovery key than the one that you have entered, and only that key opens its next backups. "+
			"Keep it outside this machine. An administrator finds it in the web app under Settings, or with the command teleplay recovery-key.")
	}
	if r.Target().refusal == nil {
		if err := printRecovered(ctx, out, db, result); err != nil {
			return err
		}
	} else if lastCopies, err := db.Keeps.AllLastCopies(ctx); err != nil {
		return err
	} else {
		printLastCopies(out, lastCopies)
	}
	if warning := r.ChannelWarning(); warning != "" {
		fmt.Fprintln(out, "Important:", warning)
	}
	if r.ownDatabase {
		fmt.Fprintln(out, ownDatabaseText)
		return nil
	}
	fmt.Fprintln(out,
		"Changes since the backup are lost: moves, new names, playback positions, and new shares, links and people. Everybody must log in again.")
	fmt.Fprintln(out, "Attached channels catch up when the node starts. Attach those again that were attached after the backup.")
	if newBot {
		fmt.Fprintf(out,
			"The library has a new bot: everybody must press Start in @%s. Files that were sent to the old bot and not confirmed must be sent again.\n",
			r.botName)
		fmt.Fprintln(out, "Add the new bot to each attached channel.")
	}
	return nil
}

// store saves the settings, and copies db into the node's database.
func (r *Restore) store(ctx context.Context, db *catalog.DB) error {
	s := &r.Settings.Settings
	storage, err := db.Storage(ctx)
	if err != nil {
		return err
	}
	if err := errors.Join(r.Settings.save(), s.SaveStorage(storage)); err != nil {
		return err
	}
	target, closeTarget := r.target, func() error { return nil }
	if target == nil {
		if target, err = catalog.Open(ctx, ownOptions(s, r.Log)); err != nil {
			return err
		}
		closeTarget = target.Close
	}
	replace := target.Replace
	if r.Replaced.HasFiles {
		replace = target.Overwrite
	}
	if err := errors.Join(replace(ctx, db), closeTarget()); err != nil {
		return err
	}
	if err := r.dropRemovedID(ctx, db); err != nil {
		return err
	}
	return s.TakeLibraryBack()
}

// dropRemovedID gives this machine a new id if the restored library db has removed it. It would stop as soon as it leads.
func (r *Restore) dropRemovedID(ctx context.Context, db *catalog.DB) error {
	s := &r.Settings.Settings
	removed, err := db.Nodes.Removed(ctx)
	if err != nil || len(removed) == 0 {
		return err
	}
	identity, err := ring.OpenIdentity(string(s.DataDir))
	if err != nil || !slices.ContainsFunc(removed, func(n machines.Removed) bool { return n.Node == string(identity.ID()) }) {
		return err
	}
	return s.MarkRemoved() // it takes the key away, and TakeLibraryBack deletes the mark
}

// compareChannels takes the library from the channel of its backup to the target. If the target refuses the bot, its
// files stay as they are. Those in an earlier channel that does so are missing, unless a later one has them.
func (r *Restore) compareChannels(ctx context.Context, db *catalog.DB, made time.Time, newBot bool) (all backup.Result, err error) {
	storage, err := db.Storage(ctx)
	if err != nil {
		return all, err
	}
	for _, c := range r.channels[:len(r.channels)-1] {
		if c.refusal == nil {
			continue
		}
		if err := db.MarkChannelMissing(ctx, c.ID); err != nil {
			return all, err
		}
	}
	first := slices.IndexFunc(r.channels, func(c VisitedChannel) bool { return c.ID == storage.Current() })
	for _, c := range r.channels[max(0, first):] {
		if c.ID != storage.Current() && storage.Has(c.ID) {
			continue
		}
		if err := db.SwitchChannel(ctx, c.ID); err != nil {
			return all, err
		}
		if c.refusal != nil {
			continue
		}
		result, err := r.compare(ctx, db, c, made, newBot)
		if err != nil {
			return all, err
		}
		addResult(&all, result)
	}
	if t := r.Target(); t.refusal == nil && !storage.Has(t.ID) {
		fmt.Fprintf(r.Program.Stdout, "The storage channel is now %d. Keep this id with the recovery key, and add the helper bots to the channel.\n"+
			"When the node starts, it moves the files there. Start all other nodes too, because they have parts of the files. "+
			"The Server page lists the files that are lost.\n", t.ID)
	}
	return all, nil
}

// compare adds the files that were stored since the copy, and marks those that are gone.
func (r *Restore) compare(ctx context.Context, db *catalog.DB, c VisitedChannel, made time.Time, newBot bool) (backup.Result, error) {
	if err := r.connect(ctx, c.ID); err != nil {
		return backup.Result{}, err
	}
	state, err := db.BackupState(ctx)
	if err != nil {
		return backup.Result{}, err
	}
	if c.posts.Copies == nil {
		c.posts = teleplay.BackupPosts{List: state.List, Copies: state.Copies}
	}
	if err := db.SetBackupPosts(ctx, c.posts); err != nil {
		return backup.Result{}, err
	}
	message, post, err := db.Newest(ctx)
	if err != nil {
		return backup.Result{}, err
	}
	received, err := r.Bot.ReceivedFiles(ctx, message)
	if err != nil {
		return backup.Result{}, err
	}
	// If nobody had written to the bot, its chats may still have the files of an imported library. The node must not store them again.
	if old := slices.DeleteFunc(slices.Clone(received), func(u teleplay.Update) bool { return !u.Date.Before(made) }); message == 0 && !newBot && len(old) > 0 {
		last := old[len(old)-1]
		if err := db.Reply(ctx, teleplay.Answer{Chat: last.From.ID, Message: last.Message}); err != nil { // the bot sends no reply without a text
			return backup.Result{}, err
		}
		received = received[len(old):]
	}
	report := cli.ProgressLines(r.Program.Stderr, "comparing with the channel: read %d of %d posts")
	result, err := r.Bot.recoverPosts(ctx, &r.Settings.Settings, db, backup.Recovery{
		Received: received, AddFrom: post + 1, Made: made, Replaced: r.Replaced.ownersIn(c.ID),
		Progress: func(done, all int32) error { report(done, all); return nil },
	})
	if err != nil {
		return result, err
	}
	return result, db.RestoreSentAgain(ctx, received)
}
