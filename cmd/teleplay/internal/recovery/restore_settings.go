package recovery

import (
	"cmp"
	"context"
	"encoding/base64"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/teleplay/teleplay/cmd/teleplay/internal/cli"
	"github.com/teleplay/teleplay/cmd/teleplay/internal/setup"
	"github.com/teleplay/teleplay/internal/atomicfile"
	"github.com/teleplay/teleplay/internal/backup"
	"github.com/teleplay/teleplay/internal/config"
	"github.com/teleplay/teleplay/internal/config/envfile"
)

// KeySetting is the name of the setting with the recovery key. Only teleplay restore reads it.
const KeySetting = "RECOVERY_KEY"

// RestoreSettings are the settings of a restored node. Those of this machine come first, then what the
// operator types, and then those in the copy.
type RestoreSettings struct {
	Settings config.Settings
	Key      backup.Key
	Named    int64             // a channel other than that of the key, which the operator has named; 0 = none
	Added    map[string]string // the settings that this machine did not have
	outdated map[string]string // see dropOutdated; the values are empty
	terminal *setup.Terminal
	messages io.Writer
}

func NewRestoreSettings(ctx context.Context, p *cli.Program) (*RestoreSettings, error) {
	vars, problems := config.ReadEnvironment(p.Env, ".")
	r := &RestoreSettings{Added: map[string]string{}, terminal: setup.NewTerminal(ctx, p.Stdin, p.Stderr), messages: p.Stderr}
	problems = append(problems, config.ReadSecretFile(vars, KeySetting)...)
	r.Settings, _, problems = config.Parse(vars, problems, nil)
	if problems = slices.DeleteFunc(problems, isCompletedByRestore); len(problems) > 0 {
		return nil, config.Problems(problems)
	}
	return r, nil
}

func isCompletedByRestore(problem string) bool {
	return config.IsMissingRequired(problem) ||
		strings.HasPrefix(problem, "CLUSTER_SEEDS is missing") ||
		strings.HasPrefix(problem, "CLUSTER_SECRET is missing")
}

// add adds settings. It changes nothing if one of them is not valid.
func (r *RestoreSettings) add(values map[string]string) error {
	vars := maps.Clone(r.Settings.Vars)
	maps.Copy(vars, values)
	const helperSetting = "TELEGRAM_HELPER_BOT_TOKENS"
	var helpers config.BotTokens
	_ = helpers.UnmarshalText([]byte(vars[helperSetting])) // config.Parse reports a wrong value
	mainBot := config.BotToken(vars["TELEGRAM_BOT_TOKEN"]).Bot()
	// A helper bot may have become the main bot.
	if i := slices.IndexFunc(helpers, func(t config.BotToken) bool { return t.Bot() == mainBot }); i >= 0 {
		var kept []string
		for _, t := range slices.Delete(helpers, i, i+1) {
			kept = append(kept, string(t))
		}
		values[helperSetting] = strings.Join(kept, ",")
		vars[helperSetting] = values[helperSetting]
	}
	maps.DeleteFunc(vars, func(_, value string) bool { return value == "" })
	s, _, problems := config.Parse(vars, nil, nil)
	if problems = slices.DeleteFunc(problems, isCompletedByRestore); len(problems) > 0 {
		return config.Problems(problems)
	}
	r.Settings = s
	maps.Copy(r.Added, values)
	return nil
}

// maxAnswers is how often restore asks for one value.
const maxAnswers = 5

// ask asks for a value until take accepts one.
func (r *RestoreSettings) ask(ctx context.Context, label, name string, take func(string) error) (err error) {
	for range maxAnswers {
		line, readErr := r.terminal.Prompt(ctx, label)
		if readErr != nil {
			return cli.Exit(2, fmt.Sprintf("\nteleplay: restore needs the setting %s. Set it, or type it when restore asks.", name))
		}
		if line == "" {
			err = errors.New("the answer is empty")
		} else {
			err = take(line)
		}
		if err == nil {
			return nil
		}
		fmt.Fprintln(r.messages, err)
	}
	return cli.Exit(2, "teleplay: nothing was restored.")
}

// AskKey reads the recovery key, which also says which channel the library had first.
func (r *RestoreSettings) AskKey(ctx context.Context) (err error) {
	take := func(text string) (err error) {
		r.Key, err = backup.ParseKey(text)
		return err
	}
	if text := r.Settings.Vars[KeySetting]; text != "" {
		if err = take(text); err != nil {
			err = fmt.Errorf("%s: %w", KeySetting, err)
		}
	} else {
		err = r.ask(ctx, "Recovery key", KeySetting, take)
	}
	if err != nil {
		return err
	}
	if channel := cmp.Or(int64(r.Settings.NewChannel), int64(r.Settings.Channel)); channel != r.Key.Channel {
		r.Named = channel
	}
	return r.UseChannelOfKey()
}

// UseChannelOfKey puts the library's first channel, which stays its identity, into the settings.
func (r *RestoreSettings) UseChannelOfKey() error {
	return r.add(map[string]string{"TELEGRAM_STORAGE_CHANNEL_ID": strconv.FormatInt(r.Key.Channel, 10)})
}

// nameChannel takes the operator's answer to the question for a new channel.
func (r *RestoreSettings) nameChannel(text string) error {
	channel := r.Settings.Channel
	if channel.UnmarshalText([]byte(text)) != nil {
		return errors.New("the id of a channel looks like -1001234567890")
	}
	r.Named = int64(channel)
	return nil
}

// telegramSettings are what a bot needs to log in, with the questions for them.
var telegramSettings = map[string]string{
	"TELEGRAM_API_ID": "API id from my.telegram.org", "TELEGRAM_API_HASH": "API hash from my.telegram.org",
	"TELEGRAM_BOT_TOKEN": "Token of the library's bot, or of a new administrator of the channel",
}

// askTelegram asks for those of telegramSettings that are not set. All of them will be saved, because the operator
// may have set one only for this command.
func (r *RestoreSettings) askTelegram(ctx context.Context) error {
	for _, name := range []string{"TELEGRAM_API_ID", "TELEGRAM_API_HASH", "TELEGRAM_BOT_TOKEN"} {
		if r.Added[name] = r.Settings.Vars[name]; r.Added[name] != "" {
			continue
		}
		if err := r.askSetting(ctx, name); err != nil {
			return err
		}
	}
	return nil
}

func (r *RestoreSettings) askSetting(ctx context.Context, name string) error {
	return r.ask(ctx, telegramSettings[name], name, func(line string) error { return r.add(map[string]string{name: envfile.Value(line)}) })
}

// AddFromBackup adds the settings in a copy that this machine does not have.
func (r *RestoreSettings) AddFromBackup(encoded map[string]string) error {
	own, values := r.Settings.Vars, map[string]string{}
	for name, text := range encoded {
		value, err := base64.StdEncoding.DecodeString(text)
		if err != nil {
			return fmt.Errorf("read %s in the backup: %w", name, err)
		}
		values[name] = string(value)
	}
	if own["JWT_SECRET"] != "" && own["JWT_SECRET"] != values["JWT_SECRET"] { // the URLs of public links are computed from the old secret
		values["JWT_SECRET_PREVIOUS"] = values["JWT_SECRET"]
	}
	// The old administrators may not be among this machine's people.
	if own["AUTH_USERS"] != "" && own["AUTH_USERS"] != values["AUTH_USERS"] && !r.Settings.People().IsOpen() {
		delete(values, "ADMIN_USERS")
	}
	if own["CLUSTER_SECRET"] != "" { // a node of the cluster stays in its house; only a new machine takes the place of the old leader
		delete(values, "SITE")
	}
	maps.DeleteFunc(values, func(name, value string) bool {
		_, answered := r.Added[name] // the answer may have been empty
		return own[name] != "" || answered || value == ""
	})
	return r.add(values)
}

// dropOutdated is for a former leader, before AddFromBackup. It drops the saved settings that differ from those of a later
// generation, such as a removed person or a leaked secret. It returns the names of those that the environment sets.
func (r *RestoreSettings) dropOutdated(later map[string]string) (fixed []string) {
	r.outdated = map[string]string{}
	for _, name := range config.ReplaceableSettings() {
		own := r.Settings.Vars[name]
		switch isSame := base64.StdEncoding.EncodeToString([]byte(own)) == later[name]; {
		case own != "" && isSame, r.Added[name] != "", name == "CLUSTER_SECRET" && later[name] == "":
		case r.Settings.IsFixed(name):
			fixed = append(fixed, name)
		default: // also without a value, because a former leader that has joined ignores its saved ones
			r.outdated[name] = ""
			delete(r.Settings.Vars, name)
		}
	}
	return fixed
}

// wasOpen reports whether the people of a copy from an earlier version stay: its AUTH_USERS was empty, and the operator has
// not set a list since. The administrator whom the guided set-up has just asked for is no such list.
func (r *RestoreSettings) wasOpen(inCopy map[string]string) bool {
	return inCopy["AUTH_USERS"] == "" && (len(r.Settings.AuthUsers) == 0 || r.Added["AUTH_USERS"] != "")
}

// save stores the added settings in the data directory. A secret that a line cannot hold gets its own file.
func (r *RestoreSettings) save() error {
	dir, lines := config.RealPath(r.Settings.DataDir), map[string]string{}
	maps.Copy(lines, r.outdated)
	if _, ok := r.outdated["JWT_SECRET"]; ok { // it has encrypted the bots' auth keys
		if err := os.RemoveAll(filepath.Join(dir, config.KeyStoreFile)); err != nil {
			return err
		}
	}
	for name, value := range r.Added {
		if utf8.ValidString(value) && !strings.ContainsFunc(value, func(c rune) bool { return c == '\'' || unicode.IsControl(c) }) {
			lines[name] = value
			continue
		}
		lines[name+"_FILE"] = filepath.Join(dir, strings.ToLower(name))
		if err := atomicfile.Write(lines[name+"_FILE"], []byte(value+"\n")); err != nil {
			return err
		}
	}
	if len(lines) == 0 {
		return nil
	}
	return config.Save(filepath.Join(dir, config.SavedFile), lines)
}
