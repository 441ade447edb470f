package recovery

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"strings"
	"time"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/cli"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/setup"
	"github.com/teleplay/teleplay/internal/backup"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/leader"
	"github.com/teleplay/teleplay/internal/settings"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// markGeneration gives the restored library db a provisional generation. It is above all that this machine can see
// now, because the node may first lead without the internet. The library has the files up to newestPost.
func (r *Restore) markGeneration(ctx context.Context, db *catalog.DB, newestPost int32) error {
	above, now := max(r.Settings.Settings.KnownGeneration(), r.Replaced.Generation), time.Time{}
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
	}
	if r.ownDatabase {
		if err := db.HoldDeletions(ctx); err != nil {
			return err
		}
	}
	compared := backup.ComparedRun(r.compared, newestPost)
	if r.catchesUp {
		return errors.Join(r.tellOfCatchingUp(ctx, db), db.AddRuns(ctx, compared))
	}
	return errors.Join(db.NoteRestoredAccess(ctx), db.BeginGeneration(ctx, above, now, true), db.AddRuns(ctx, compared))
}

// tellOfCatchingUp stores a notice for the administrators, because nobody may be watching the node's start.
func (r *Restore) tellOfCatchingUp(ctx context.Context, db *catalog.DB) error {
	s := &r.Settings.Settings
	admins, err := leader.Administrators(ctx, s, db)
	if err != nil {
		return err
	}
	access := noBackupText
	if r.newest != nil {
		access = fmt.Sprintf("It also has the ended access of the backup of %s.", cli.LocalTime(r.compared))
	}
	return db.Notify(ctx, admins, fmt.Sprintf(
		"The database of the node %s lacked the changes of another one, and has caught up with the files in the channel. %s %s",
		s.Name(), access, ownDatabaseText))
}

const noBackupText = "Important: the other database has no backup that this recovery key opens. So all access that was ended there works again, " +
	"and its last copies are not in this library. Check the people, profiles, shares, links and app passwords."

const ownDatabaseText = "The other database's moves, new names, playback positions, and new shares, links and people are not in this library. " +
	"Everybody must log in again."

// CatchUp follows backup.ErrBehind. It is MakeCurrent without a new generation, so that an outdated copy deposes nobody.
func CatchUp(ctx context.Context, p *cli.Program, s config.Settings, log *slog.Logger) error {
	return (&Restore{Program: p, Log: log, catchesUp: true}).fromOwnDatabase(ctx, s)
}

// MakeCurrent restores the library from the node's own database, which then begins the latest generation. The caller has
// locked the data directory.
func MakeCurrent(ctx context.Context, p *cli.Program, s config.Settings, log *slog.Logger) error {
	return (&Restore{Program: p, Log: log}).fromOwnDatabase(ctx, s)
}

func (r *Restore) fromOwnDatabase(ctx context.Context, s config.Settings) (err error) {
	r.Settings = &RestoreSettings{Settings: s, Added: map[string]string{}, messages: r.Program.Stderr}
	r.Settings.terminal = setup.NewTerminal(ctx, strings.NewReader(""), io.Discard) // nobody can answer a question
	r.OnlyFile, r.ownDatabase = true, true
	if r.Replaced, err = CheckRestoreTarget(ctx, &s); err != nil {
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
	r.Settings.Key = backup.KeyOf(state)
	info := teleplay.CopyInfo{Made: time.Now(), Settings: s.ForBackup()}
	r.found = foundBackup{made: info.Made, settings: info.Settings}
	return errors.Join(library.WriteCopy(ctx, r.CopyPath(), info), r.Settings.UseChannelOfKey())
}
