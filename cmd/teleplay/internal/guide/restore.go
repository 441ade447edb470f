package guide

import (
	"bytes"
	"context"
	"encoding/base64"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"maps"
	"strings"
	"sync"
	"time"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/cli"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/recovery"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/setup"
	"github.com/teleplay/teleplay/internal/backup"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/leader"
	"github.com/teleplay/teleplay/internal/move/homecopy"
	"github.com/teleplay/teleplay/internal/settings"
	"github.com/teleplay/teleplay/internal/teleplay"
)

// This file has the steps with which the guided set-up restores a library. The step with the recovery key only reads a
// backup. The step "Restore" stores it, with the code of teleplay restore.

var (
	haveKey    = &setup.Choice{Value: "restore", Label: "I have a recovery key"}
	newLibrary = &setup.Choice{Value: "new", Label: "Start a new, empty library"}
)

// restoreOffer says whether and why the set-up asks for a recovery key.
type restoreOffer struct {
	made    bool
	newest  time.Time // the newest backup in the chosen channel; zero = it has none
	channel int64     // the chosen channel; 0 = the operator has chosen none, but has a key
}

// guidedRestore is a restore whose backup the set-up has read.
type guidedRestore struct {
	*recovery.Restore
	output           *restoreOutput
	info             teleplay.CopyInfo
	admins           []teleplay.Person // the administrators of the restored library
	address, helpers string            // its WEB_BASE_URL and TELEGRAM_HELPER_BOT_TOKENS
}

// findBackups looks at the pinned post of the chosen channel, and into DATA_DIR. A failure is only a warning, because a new library
// leaves older backups alone.
func (g *guide) findBackups(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, settings.LoginTimeout)
	defer cancel()
	var err error
	if g.offer.made, g.offer.newest, err = backup.HasBackups(ctx, g.bot.MainBot); err != nil {
		g.channelWarning = strings.TrimSpace(fmt.Sprintf(
			"%s TelePlay cannot see whether the channel has backups (%v). To restore a library, go back and choose “%s”.",
			g.channelWarning, err, haveKey.Label))
	}
	g.offer.made, g.offer.channel = g.offer.made || hasHomeBackups(&g.settings), g.settings.Storage().Current()
}

func hasHomeBackups(s *config.Settings) bool { return len(homecopy.In(string(s.DataDir)).All()) > 0 }

func (g *guide) dropRestore() {
	if g.restoring != nil {
		g.restoring.Close()
		g.restoring = nil
	}
}

func (g *guide) askKey(string) setup.Question {
	q := setup.Question{
		Title: "Your recovery key",
		Text: []string{
			"The recovery key says which channel has your library, and opens its backups.",
			"The key has eight groups of five letters and digits. An administrator has seen it in the settings of the library.",
		},
		Fields: []setup.Field{{Name: "key", Label: "Recovery key", Secret: true}},
		Button: "Continue",
		Slow:   "Reading the newest backup",
	}
	if !g.offer.newest.IsZero() {
		q.Text[0] = "This channel has backups of a library. The newest one is from " + cli.LocalTime(g.offer.newest) +
			". With its recovery key you get the library back."
		q.Text = append(q.Text, "A new library shows none of the files that the channel has now. They and the backups stay in the channel.")
		q.Other = newLibrary
	} else if g.offer.channel != 0 {
		q.Text[0] = "This machine has backups of a library. With its recovery key you get the library back, also if its old channel is gone."
		q.Other = newLibrary
	}
	if g.restoring != nil {
		q.Fields[0].Value = g.restoring.Settings.Key.String()
	}
	return q
}

func (g *guide) takeKey(ctx context.Context, a setup.Answer) (string, error) {
	g.dropRestore()
	if a.Choice == newLibrary.Value && g.offer.channel != 0 {
		if _, err := g.useChannel(ctx, fmt.Sprint(g.offer.channel)); err != nil { // a key may have led the bot to another channel
			return "", err
		}
		g.countFiles()
		return "Library: a new one", nil
	}
	key, err := backup.ParseKey(a.Values["key"])
	if err != nil {
		return "", err
	}
	if g.chosen["TELEGRAM_HELPER_BOT_TOKENS"] == "" { // the operator may have answered this for a new library
		delete(g.chosen, "TELEGRAM_HELPER_BOT_TOKENS")
	}
	s, err := g.with("TELEGRAM_STORAGE_CHANNEL_ID", fmt.Sprint(key.Channel))
	if err != nil {
		return "", err
	}
	r, err := g.newRestore(ctx, key, a.Progress)
	if err != nil {
		return "", err
	}
	if err := g.readBackup(ctx, r); err != nil {
		r.Close()
		return "", err
	}
	g.choose(s, "TELEGRAM_STORAGE_CHANNEL_ID")
	g.restoring = r
	if len(r.admins) > 0 {
		g.admin = r.admins[0]
	}
	return "Backup: " + cli.LocalTime(r.info.Made), nil
}

// readBackup reads the newest backup at home or in the library's channels.
func (g *guide) readBackup(ctx context.Context, r *guidedRestore) error {
	if err := r.ReadHome(ctx, time.Time{}); err != nil {
		return err
	}
	err := r.ReadChannel(ctx, time.Time{})
	switch refused, isRefused := errors.AsType[recovery.BotRefused](err); {
	case err == nil:
		if err := g.checkAutoDelete(r.Bot.Checkup); err != nil {
			return err
		}
		return g.inspectCopy(ctx, r)
	case isRefused && r.MayGoWithoutChannel():
		return g.inspectCopy(ctx, r)
	case isRefused:
		return setup.Refusef(
			"This key is for the channel %d. The bot %s. Make @%s an administrator of that channel, with the rights to post, edit and delete messages: %s. "+
				"Then try again. If the library has moved, go back and choose its new channel. "+aboutHomeBackups,
			r.Target().ID, refused.Checkup.Problem, g.bot.username, aboutAdministrators)
	case errors.Is(err, recovery.ErrWrongChannel):
		return setup.Refusef(
			"This is the key of a library in another channel (%d). Use the key of this channel's library, or go back and choose “%s”.",
			r.Settings.Key.Channel, haveKey.Label)
	case errors.Is(err, recovery.ErrNoBackup):
		return setup.Refusal("The channel has no whole backup for this recovery key. The key may belong to another library in this channel. " +
			"If the key was changed, try the other one. If the library has moved, go back and choose its new channel. " + aboutHomeBackups)
	}
	return err
}

const aboutHomeBackups = "If the library's channel is gone, copy the folder DATA_DIR/backups from one of its nodes to this one."

// startRestoreBot lets the set-up's bot read a channel.
func (g *guide) startRestoreBot(ctx context.Context, channel int64, log *slog.Logger) (*recovery.Bot, error) {
	o, err := g.telegram(g.settings)
	if err != nil {
		return nil, err
	}
	o.Channel = channel
	c, err := g.loggedIn.Check(ctx, o, g.settings.BotToken, true)
	switch {
	case err != nil:
		return nil, err
	case c.LacksRights:
		return nil, recovery.BotRefused{Checkup: c}
	case c.Problem != "":
		return nil, settings.BotRefusal("The bot", c)
	}
	g.bot.useChannel(o)
	o.Log = log
	return &recovery.Bot{MainBot: g.bot.MainBot, Options: o, Token: g.settings.BotToken, Checkup: c, Stop: func() {}}, nil
}

// newRestore returns a restore that uses the set-up's bot. The caller must close it.
func (g *guide) newRestore(ctx context.Context, key backup.Key, progress func(string)) (*guidedRestore, error) {
	library, err := g.library(ctx)
	if err != nil {
		return nil, err
	}
	if library.Channel != 0 && library.Channel != key.Channel {
		return nil, setup.Refusef(
			"This node has a library whose files are in another channel (%d), so it cannot be replaced. Restore with another DATA_DIR, and an empty database if DATABASE_URL is set.",
			library.Channel)
	}
	output := &restoreOutput{progress: progress}
	r := &guidedRestore{output: output, Restore: &recovery.Restore{Program: output.program(), Log: output.log(), Settings: g.restoreSettings(key)}}
	if r.Replaced, err = recovery.CountFiles(ctx, &g.settings, library); err != nil {
		return nil, err
	}
	if err := r.Settings.UseChannelOfKey(); err != nil {
		return nil, err
	}
	r.StartBot = func(ctx context.Context, channel int64) (*recovery.Bot, error) {
		return g.startRestoreBot(ctx, channel, r.Log)
	}
	r.Dir, err = backup.TempDir(string(g.settings.DataDir))
	return r, err
}

// restoreSettings returns the answers of the set-up as the settings of a restore. The backup's secret replaces a new one. Its people
// replace those of an earlier set-up, which would lock them out.
func (g *guide) restoreSettings(key backup.Key) *recovery.RestoreSettings {
	r := &recovery.RestoreSettings{Settings: g.settings, Key: key, Added: maps.Clone(g.chosen)}
	if g.offer.channel != key.Channel {
		r.Named = g.offer.channel
	}
	r.Settings.Vars = maps.Clone(g.settings.Vars)
	askedForAccount := g.restoring != nil && len(g.restoring.admins) == 0
	for name, fromBackup := range map[string]bool{"JWT_SECRET": g.newSecret, "AUTH_USERS": !g.isFixed("AUTH_USERS") && !askedForAccount} {
		if fromBackup {
			delete(r.Settings.Vars, name)
			delete(r.Added, name)
		}
	}
	return r
}

// inspectCopy reads what the following steps need from the backup, and checks that its library accepts the bot.
func (g *guide) inspectCopy(ctx context.Context, r *guidedRestore) (err error) {
	db, info, err := r.OpenCopy(ctx, r.CopyPath())
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, db.Close()) }()
	if err := r.Settings.AddFromBackup(info.Settings); err != nil {
		return err
	}
	s := &r.Settings.Settings
	address, _ := base64.StdEncoding.DecodeString(info.Settings["WEB_BASE_URL"]) // AddFromBackup has checked it
	r.info, r.address, r.helpers = info, string(address), s.Vars["TELEGRAM_HELPER_BOT_TOKENS"]
	err = db.Bind(ctx, s.BotToken.Bot(), int64(s.Channel), func() error { return nil }) // ReadChannel has checked the bot
	if teleplay.CodeOf(err) == "foreign_bot" {
		return setup.Refusef(
			"Another bot has replaced @%s in this library. Go back, and use the token of the library's last bot, or that of a new bot.",
			g.bot.username)
	} else if err != nil {
		return err
	}
	admins, err := leader.Administrators(ctx, s, db)
	if err != nil {
		return err
	}
	for _, id := range admins {
		u, err := db.UserByTelegram(ctx, id)
		if err != nil && !errors.Is(err, teleplay.ErrNotFound) {
			return err
		}
		r.admins = append(r.admins, teleplay.Person{ID: id, Username: u.Username, FirstName: u.FirstName, LastName: u.LastName})
	}
	return nil
}

// askAdministrator replaces askAccount. It offers no people who have written to the bot, because they may be strangers.
func (g *guide) askAdministrator(string) setup.Question {
	q := setup.Question{
		Title:   "Your account",
		Text:    []string{"The library has several administrators. Choose your name, so that TelePlay can log you in."},
		Waiting: "The administrators",
	}
	for _, p := range g.restoring.admins {
		q.Choices = append(q.Choices, setup.Choice{Value: fmt.Sprint(p.ID), Label: describePerson(p)})
	}
	return q
}

func (g *guide) takeAdministrator(_ context.Context, a setup.Answer) (string, error) {
	for _, p := range g.restoring.admins {
		if fmt.Sprint(p.ID) == a.Choice {
			g.admin = p
		}
	}
	return "Administrator: " + describePerson(g.admin), nil
}

func (g *guide) askRestore(string) setup.Question {
	q := setup.Question{Title: "Restore", Warning: g.channelWarning, Button: "Restore", Slow: "Comparing the backup with the channel", Text: []string{
		"TelePlay restores the backup of " + cli.LocalTime(g.restoring.info.Made) +
			", and adds the files that were stored since. With many files this takes some minutes.",
		"It saves your answers and the library's other settings in " + g.file() + ". Keep this file private.",
	}}
	q.Warning = strings.TrimSpace(q.Warning + " " + g.restoring.ChannelWarning())
	if g.restoring.Replaced.HasFiles {
		q.Warning, q.Button = strings.TrimSpace(q.Warning+" "+g.restoring.Replaced.Warning()), "Replace and restore"
	}
	return q
}

func (g *guide) takeRestore(ctx context.Context, a setup.Answer) (string, error) {
	r := g.restoring
	r.output.setProgress(a.Progress)
	r.Settings = g.restoreSettings(r.Settings.Key)
	if r.Settings.Settings.Vars["AUTH_USERS"] == "" && r.info.Settings["AUTH_USERS"] == "" {
		r.Settings.Added["AUTH_USERS"] = "" // the list of an earlier set-up would name another administrator
	}
	earlier := r.output.report.Len()
	if err := r.Finish(ctx); err != nil {
		r.output.report.Truncate(earlier)
		return "", setup.Refusef("The restore has failed: %v.", err)
	}
	g.handOverKeys(r.Settings.Settings)
	g.settings, g.restored = r.Settings.Settings, true
	return "Library: restored", nil
}

func (g *guide) askStart(string) setup.Question {
	return setup.Question{
		Title: "Your library is restored", Button: "Start and log in", NoBack: true,
		Report: strings.Split(strings.TrimSpace(g.restoring.output.report.String()), "\n"),
		Text: []string{
			"Make sure that TelePlay no longer runs on the old machine.",
			fmt.Sprintf("The library has the address %s. You will be logged in as %s.", g.settings.WebBase, describePerson(g.admin)),
		},
	}
}

// restoreOutput takes what a restore prints, for the steps of the guided set-up.
type restoreOutput struct {
	report bytes.Buffer

	mu       sync.Mutex
	progress func(line string) // that of the present step
}

func (o *restoreOutput) program() *cli.Program { return &cli.Program{Stdout: &o.report, Stderr: o} }

func (o *restoreOutput) setProgress(f func(string)) {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.progress = f
}

// Write shows one line as the progress.
func (o *restoreOutput) Write(b []byte) (int, error) {
	o.mu.Lock()
	defer o.mu.Unlock()
	if line := strings.TrimSpace(string(b)); line != "" {
		o.progress(strings.ToUpper(line[:1]) + line[1:])
	}
	return len(b), nil
}

// log returns a log whose warnings become the progress, so that the operator sees why a restore waits.
func (o *restoreOutput) log() *slog.Logger { return slog.New(warningLines{o}) }

// warningLines writes each warning as one line for people: its message and its wait.
type warningLines struct{ w io.Writer }

func (warningLines) Enabled(_ context.Context, l slog.Level) bool { return l >= slog.LevelWarn }
func (h warningLines) WithAttrs([]slog.Attr) slog.Handler         { return h }
func (h warningLines) WithGroup(string) slog.Handler              { return h }

func (h warningLines) Handle(_ context.Context, r slog.Record) error {
	line := r.Message
	for a := range r.Attrs {
		if a.Key == "wait" {
			line += fmt.Sprintf(" (%v)", a.Value)
		}
	}
	_, err := fmt.Fprintln(h.w, line)
	return err
}
