package recovery

import (
	"context"
	"errors"
	"io"
	"log/slog"
	"strings"
	"time"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/cli"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/setup"
	"github.com/teleplay/teleplay/internal/backup"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/settings"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// markGeneration gives the restored library db a provisional generation. It is above all that this machine can see
// now, because the node may first lead without the internet. The library has the files up to newestPost.
func (r *Restore) markGeneration(ctx context.Context, db *catalog.DB, newestPost int32) error {
	above, now := max(r.Settings.Settings.KnownGeneration(), r.Replaced.Generation), time.Time{}
	runs := []string{backup.ComparedRun(r.compared, newestPost)}
	if r.Bot != nil {
		state, stateErr := db.BackupState(ctx)
		own, err := db.Lineage(ctx)
		if err := errors.Join(stateErr, err); err != nil {
			return err
		}
		var list []teleplay.Post
		if state.List != 0 {
			list, _ = r.Bot.Posts(ctx, []int32{state.List}) // Telegram's time is enough without it
		}
		above, now = max(above, backup.ListedGeneration(list, own)), r.Bot.ServerTime()
		if pinned, _ := r.Bot.PinnedPost(ctx); pinned > state.List {
			newer, _ := r.Bot.Posts(ctx, []int32{pinned})
			list = append(list, newer...)
		}
		if key := backup.UnknownKey(list, state, own); key != "" {
			runs, r.lacksAccess = []string{key, runs[0]}, true
		}
	}
	if r.ownDatabase {
		if err := db.HoldDeletions(ctx); err != nil {
			return err
		}
	}
	if r.catchesUp {
		return errors.Join(r.endCatchingUp(ctx, db), db.AddRuns(ctx, runs...))
	}
	return errors.Join(db.NoteRestoredAccess(ctx), db.BeginGeneration(ctx, above, now, true), db.AddRuns(ctx, runs...))
}

const noBackupText = "Important: the other database has no backup that this recovery key opens. So all access that was ended there works again, " +
	"and its last copies are not in this library. Check the people, profiles, shares, links and app passwords."

const ownDatabaseText = "The other database's moves, new names, playback positions, and new shares, links and people are not in this library. " +
	"Everybody must log in again."

// MakeCurrent restores the library from the node's own database, which then begins the latest generation. The caller has
// locked the data directory.
func MakeCurrent(ctx context.Context, p *cli.Program, s config.Settings, log *slog.Logger) error {
	return (&Restore{Program: p, Log: log}).fromOwnDatabase(ctx, s)
}

func (r *Restore) fromOwnDatabase(ctx context.Context, s config.Settings) (err error) {
	r.Settings = &RestoreSettings{Settings: s, Added: map[string]string{}, messages: r.Program.Stderr}
	r.Settings.terminal = setup.NewTerminal(ctx, strings.NewReader(""), io.Discard) // nobody can answer a question
	r.OnlyFile, r.ownDatabase = true, true
	if r.target == nil {
		r.Replaced, err = CheckRestoreTarget(ctx, &s)
	} else if r.Replaced.Checkup, err = catalog.Check(ctx, s.CatalogURL()); err == nil {
		r.Replaced, err = CountFiles(ctx, &s, r.Replaced.Checkup)
	}
	if err != nil {
		return err
	}
	if r.Telegram, err = settings.OpenTelegram(&s, r.Log); err != nil {
		return err
	}
	if r.Dir, err = backup.TempDir(string(s.DataDir)); err != nil {
		return err
	}
	defer r.Close()
	if err := r.readOwnDatabase(ctx); err != nil {
		return err
	}
	if err := r.ReadChannel(ctx, time.Time{}); err != nil && !(lacksRights(err) && r.MayGoWithoutChannel()) {
		return err
	}
	return r.Finish(ctx)
}

// readOwnDatabase takes a copy of the node's database as the backup, and its recovery key as the key.
func (r *Restore) readOwnDatabase(ctx context.Context) (err error) {
	s := &r.Settings.Settings
	library, err := catalog.OpenReader(ctx, s.CatalogURL())
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, library.Close()) }()
	state, err := library.BackupState(ctx)
	if err != nil {
		return err
	}
	r.Settings.Key, r.ownBackup = backup.KeyOf(state), state.Made
	info := teleplay.CopyInfo{Made: time.Now(), Settings: s.ForBackup()}
	r.found = foundBackup{made: info.Made, settings: info.Settings}
	return errors.Join(library.WriteCopy(ctx, r.CopyPath(), info), r.Settings.UseChannelOfKey())
}
