// Package guide is the guided set-up. It asks for the settings that a node needs, and saves them in DATA_DIR/settings.env.
// "teleplay serve" shows it in a browser if nothing is set yet, "teleplay setup" in a terminal. Package setup displays its questions.
package guide

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/teleplay/teleplay/catalog"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/setup"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/config/envfile"
	"github.com/teleplay/teleplay/internal/config/system"
	"github.com/teleplay/teleplay/internal/health"
	"github.com/teleplay/teleplay/internal/health/calltrace"
	"github.com/teleplay/teleplay/internal/settings"
	"github.com/teleplay/teleplay/internal/telegram"
	"github.com/teleplay/teleplay/internal/teleplay"
)

const (
	// KeysFile has the bots' auth keys during a first set-up. The secret that encrypts them is lost if
	// the set-up is stopped, and a node would refuse to start with such a key store.
	KeysFile     = "setup.keys"
	loginKeyLife = 10 * time.Minute // how long the operator's first login link works
)

// guide has the values that the guided set-up has collected. Its steps are in steps.go, restore.go, join.go,
// superseded.go and address.go; the last one, which saves the values, is in this file.
type guide struct {
	wizard   *setup.Wizard
	id       string            // tells this process from other servers in the test of the address
	fixed    map[string]string // the variables from the environment and from .env, which the set-up cannot change
	chosen   map[string]string // the settings that the set-up will save
	settings config.Settings   // all settings, including the chosen ones
	initial  config.Settings   // without them
	removed  error             // says that this machine was removed from a library; it can then only join
	joins    bool
	trace    calltrace.Trace

	superseded bool     // this machine has led, but its library has a later generation
	report     []string // of making its library current

	newSecret bool               // true if JWT_SECRET is from this set-up
	keys      *telegram.KeyStore // nil before the first connection to Telegram
	loggedIn  settings.BotLogins // of the bots in keys
	bot       *listeningBot      // nil before the token of the main bot is known
	admin     teleplay.Person
	offer     restoreOffer
	restoring *guidedRestore // nil unless a recovery key has opened a backup

	channelWarning string // what the set-up could not check in the chosen channel
	toOtherHouse   string // the invitation that waits for houseChoice
	titleToAttach  string // of that channel; "" = its files are not added

	restored     bool          // true when a restored library is stored
	needsProxy   bool          // true if Telegram has not responded
	triedAddress config.Origin // the address whose test has failed last
	outcome      string        // what the last step has done, for the operator
	loginKey     string        // the key of the administrator's login link; "" = the settings are not saved yet, or the link could not be stored
}

func newGuide(s config.Settings, fixed map[string]string) *guide {
	g := &guide{id: rand.Text(), fixed: fixed, chosen: map[string]string{}, settings: s, loggedIn: settings.BotLogins{}}
	g.initial, g.removed = s, s.CheckNotRemoved()
	if g.newSecret = s.JWTSecret == ""; g.newSecret {
		g.settings, _ = g.with("JWT_SECRET", config.NewSecret()) // a new secret is always valid
		g.chosen["JWT_SECRET"] = string(g.settings.JWTSecret)
	} else {
		for _, token := range s.BotTokens() {
			g.loggedIn[config.BotToken(token).Bot()] = config.BotToken(token)
		}
	}
	g.wizard = setup.New(g.steps)
	return g
}

// steps returns all steps, as far as the answers until now tell them.
func (g *guide) steps() []setup.Step {
	first, invited := setup.Step{Ask: g.askFirst, Take: g.takeFirst}, setup.Step{Ask: g.askInvitation, Take: g.takeInvitation}
	if g.removed != nil {
		return []setup.Step{invited}
	}
	if g.superseded {
		return g.supersededSteps()
	}
	if g.joins {
		return []setup.Step{first, invited}
	}
	steps := []setup.Step{first, {Ask: g.askBot, Take: g.takeBot}, {Ask: g.askChannel, Take: g.takeChannel}}
	if g.offer.made {
		steps = append(steps, setup.Step{Ask: g.askKey, Take: g.takeKey})
	}
	switch {
	case g.restoring == nil || len(g.restoring.admins) == 0:
		steps = append(steps, setup.Step{Ask: g.askAccount, Take: g.takeAccount})
	case len(g.restoring.admins) > 1:
		steps = append(steps, setup.Step{Ask: g.askAdministrator, Take: g.takeAdministrator})
	}
	if !g.isFixed("TELEGRAM_HELPER_BOT_TOKENS") {
		steps = append(steps, setup.Step{Ask: g.askHelpers, Take: g.takeHelpers})
	}
	if !g.isFixed("WEB_BASE_URL") {
		steps = append(steps, setup.Step{Ask: g.askAddress, Take: g.takeAddress})
	}
	if g.restoring != nil {
		return append(steps, setup.Step{Ask: g.askRestore, Take: g.takeRestore}, setup.Step{Ask: g.askStart, Take: g.start})
	}
	return append(steps, setup.Step{Ask: g.askSave, Take: g.save})
}

func (g *guide) isFixed(name string) bool { return config.IsSet(g.fixed, name) }

func (g *guide) file() string { return g.settings.SavedPath() }

// with returns the settings with other values, which are given as pairs of a name and a value. It fails
// if a value has the wrong form. An empty value removes the setting.
func (g *guide) with(pairs ...string) (config.Settings, error) {
	vars := maps.Clone(g.settings.Vars)
	for i := 0; i < len(pairs); i += 2 {
		name, value := pairs[i], envfile.Value(pairs[i+1])
		if strings.ContainsAny(value, "'\r\n") {
			return config.Settings{}, setup.Refusal(name + " contains a quotation mark or a line break. Paste only the value.")
		}
		vars[name] = value
		if value == "" {
			delete(vars, name)
		}
	}
	s, _, problems := config.Parse(vars, nil, nil)
	for _, problem := range problems {
		if !config.IsMissingRequired(problem) {
			return s, setup.Refusal(problem + ".")
		}
	}
	return s, nil
}

// choose makes s the present settings, and notes that the named ones must be saved.
func (g *guide) choose(s config.Settings, names ...string) {
	g.settings = s
	for _, name := range names {
		if !g.isFixed(name) {
			g.chosen[name] = s.Vars[name]
		}
	}
}

func (g *guide) keysPath() string {
	if g.newSecret {
		return filepath.Join(string(g.settings.DataDir), KeysFile)
	}
	return filepath.Join(string(g.settings.DataDir), config.KeyStoreFile)
}

// telegram returns the options for connections to Telegram with the settings s.
func (g *guide) telegram(s config.Settings) (_ telegram.Options, err error) {
	if g.keys == nil {
		if g.newSecret {
			os.Remove(g.keysPath()) // an earlier set-up may have been killed
		}
		if g.keys, err = telegram.OpenKeys(g.keysPath(), s.SealingKeys(), config.KeyStoreName); err != nil {
			return telegram.Options{}, err
		}
	}
	return health.WithTrace(settings.TelegramOptions(&s, g.keys, slog.New(slog.DiscardHandler)), &s, &g.trace), nil
}

// library returns the bot and the channel that the library belongs to, if there is one.
func (g *guide) library(ctx context.Context) (catalog.Checkup, error) {
	ctx, cancel := context.WithTimeout(ctx, 10*time.Second)
	defer cancel()
	c, err := catalog.Check(ctx, g.settings.CatalogURL())
	if err != nil {
		return c, setup.Refusef("The library's database cannot be used: %v. Check DATABASE_URL, and that the database is running.", err)
	}
	if c.InUse {
		return c, setup.Refusal(
			"Another node leads the library in DATABASE_URL. Stop it and try again. To add this node to it instead, give both the same CLUSTER_SECRET; then this node needs no set-up.")
	}
	return c, nil
}

func (g *guide) askSave(string) setup.Question {
	return g.bot.counter.withOffer(setup.Question{Title: "Save", Button: "Save and start", Text: []string{
		"TelePlay saves your answers in " + g.file() + ". Keep this file private: it also has the secret that protects all logins.",
		"You can change the helper bots and the address later on the Server page. For other answers, stop TelePlay and run “teleplay setup”. " +
			"The library keeps its channel as soon as the first file is stored.",
		"When you are logged in, open the settings and keep the recovery key in a safe place. With it you get the library back if this machine is lost.",
	}})
}

// save writes the settings. The library is created after them, because a library without settings would
// keep the set-up from opening again.
func (g *guide) save(ctx context.Context, a setup.Answer) (string, error) {
	if err := g.takeOffer(ctx, a); err != nil {
		return "", err
	}
	if err := config.Save(g.file(), g.chosen); err != nil {
		return "", setup.Refusal(settings.SaveError(err).Error())
	}
	g.handOverKeys(g.settings)
	return g.start(ctx, a)
}

// handOverKeys disconnects the bot, and leaves the bots' auth keys to a node with the saved settings.
func (g *guide) handOverKeys(saved config.Settings) {
	g.bot.stop()
	if !g.newSecret {
		return
	}
	path := filepath.Join(string(saved.DataDir), config.KeyStoreFile)
	keys, err := telegram.OpenKeys(g.keysPath(), append(saved.SealingKeys(), g.settings.SealingKeys()...), config.KeyStoreName)
	if err != nil || keys.Reseal() != nil || system.Rename(g.keysPath(), path) != nil {
		os.Remove(path) // it has another secret; the bots log in again
	}
}

// start ends the set-up, after the settings were saved.
func (g *guide) start(ctx context.Context, _ setup.Answer) (string, error) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), time.Minute)
	defer cancel()
	g.outcome = "The settings are saved in " + g.file() + "."
	if err := g.prepareLibrary(ctx); err != nil {
		g.outcome += fmt.Sprintf(" But the library cannot be opened: %v. If you have sent files to the bot already, send them again when the node runs.", err)
	}
	return g.outcome, nil
}

// prepareLibrary stores a login link for the administrator. In a new library it also stores the position
// in Telegram's updates at which the set-up began, so that the bot answers all messages since then.
func (g *guide) prepareLibrary(ctx context.Context) (err error) {
	s := g.settings
	db, err := catalog.Open(ctx, catalog.Options{URL: s.CatalogURL(), LeaseFile: filepath.Join(string(s.DataDir), config.LeaseFile)})
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, db.Close()) }()
	if err := db.AdoptGeneration(ctx, s.KnownGeneration()); err != nil {
		return err
	}
	if err := db.Bind(ctx, s.BotToken.Bot(), int64(s.Channel), func() error { return nil }); err != nil { // the set-up has checked the bot's rights
		return err
	}
	if _, known, err := db.Mark(ctx); err != nil {
		return err
	} else if !known {
		if err := db.Advance(ctx, g.bot.start); err != nil {
			return err
		}
	}
	user, err := db.UserByTelegram(ctx, g.admin.ID)
	if errors.Is(err, teleplay.ErrNotFound) {
		user, err = db.SaveUser(ctx, g.admin)
	}
	if err != nil {
		return err
	}
	g.attachChannel(ctx, db, user.ID)
	key := config.NewSecret()
	hash := sha256.Sum256([]byte(key))
	if err = db.AddKey(ctx, hash[:], user.ID, time.Now().Add(loginKeyLife)); err == nil {
		g.loginKey = key
	}
	return err
}

// close ends the connection to Telegram. Call it when no step runs any more.
func (g *guide) close() {
	g.dropRestore()
	g.bot.stop()
	if g.newSecret {
		os.Remove(g.keysPath())
	}
}
