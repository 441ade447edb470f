package config

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/teleplay/teleplay/internal/config/envfile"
)

// This file reads the texts of all settings: from the environment, from the file .env, and from the
// files of secrets.

// ReadEnvironment returns the variables from ReadOperatorVars, and the saved settings that these lack.
func ReadEnvironment(environ []string, dir string) (vars map[string]string, problems []string) {
	vars, problems = ReadOperatorVars(environ, dir)
	return vars, append(problems, addSavedSettings(vars, dir)...)
}

// ReadOperatorVars returns the environment variables together with the variables in the file .env in
// dir. Environment variables have priority. An empty one counts as not set, because Docker Compose
// passes on missing variables as empty ones: an empty AUTH_USERS there must not replace the list in
// .env and so open the library to everybody.
//
// If a line of .env cannot be read, its variable is in vars with an empty value, so that
// Parse does not also report it as missing.
func ReadOperatorVars(environ []string, dir string) (vars map[string]string, problems []string) {
	texts, unread, problems := readEnvFile(filepath.Join(dir, ".env"))
	older := readAsFirstRelease(filepath.Join(dir, ".env"))
	for _, e := range environ {
		name, text, _ := strings.Cut(e, "=")
		if envfile.Value(text) != "" {
			texts[name] = text
		}
		if strings.TrimSpace(text) != "" {
			older[name] = text
		}
	}
	vars = valuesOf(texts, unread)
	for name := range secondSecret {
		keepOlderForm(vars, name, older[name])
	}
	return vars, append(problems, checkOlderPaths(vars, older)...)
}

// valuesOf returns the values that are not empty, and an empty one for each unread setting without a value.
func valuesOf(texts map[string]string, unread []string) (vars map[string]string) {
	vars = map[string]string{}
	for name, text := range texts {
		if value := envfile.Value(text); value != "" {
			vars[name] = value
		}
	}
	for _, name := range unread {
		if vars[name] == "" && vars[name+"_FILE"] == "" {
			vars[name] = ""
		}
	}
	return vars
}

// readEnvFile reads the file .env at path. If it does not exist, readEnvFile reads the file
// .env.txt, because some editors add this ending. The names of settings that readEnvFile cannot
// read are in unread.
func readEnvFile(path string) (vars map[string]string, unread, problems []string) {
	b, err := os.ReadFile(path)
	if errors.Is(err, fs.ErrNotExist) {
		path += ".txt"
		b, err = os.ReadFile(path)
	}
	if errors.Is(err, fs.ErrNotExist) {
		return map[string]string{}, nil, nil
	}
	text := ""
	if err != nil {
		err = fmt.Errorf("cannot be read: %w", errors.Unwrap(err)) // errors.Unwrap removes the path from the error
	} else {
		text, err = envfile.Text(b)
	}
	if err != nil {
		return map[string]string{}, requiredSettings(), []string{"the file " + filepath.Base(path) + " " + err.Error()}
	}
	vars, wrong := envfile.Parse(text)
	for _, p := range wrong {
		if p.InValue && !IsSetting(p.Name) {
			continue // other programs may use the same file
		}
		unread = append(unread, p.Name)
		problems = append(problems, fmt.Sprintf("line %d of the file %s %s", p.Line, filepath.Base(path), p.Text))
	}
	return vars, unread, problems
}

// requiredSettings returns the names of the settings that a node needs in order to lead.
func requiredSettings() (names []string) {
	for f := range reflect.TypeFor[Settings]().Fields() {
		if name, required := strings.CutSuffix(f.Tag.Get("env"), ",required"); required {
			names = append(names, name)
		}
	}
	return names
}

// SetRequired returns the required settings that vars has.
func SetRequired(vars map[string]string) []string {
	return slices.DeleteFunc(requiredSettings(), func(name string) bool { return !IsSet(vars, name) })
}

// IsMissingRequired reports whether a problem from Parse says that a required setting is missing.
func IsMissingRequired(problem string) bool {
	name, _, missing := strings.Cut(problem, " is missing: ")
	return missing && slices.Contains(requiredSettings(), name)
}

// IsSetting reports whether TelePlay has a setting with this name, in capital or small letters.
func IsSetting(name string) bool {
	name = strings.ToUpper(name)
	for f := range reflect.TypeFor[Settings]().Fields() {
		if setting, _, _ := strings.Cut(f.Tag.Get("env"), ","); setting != "" && (name == setting || name == setting+"_FILE") {
			return true
		}
	}
	return strings.TrimSuffix(name, "_FILE") == OldDatabaseSetting
}

// ReadSecretFile handles the setting NAME_FILE: it sets the setting NAME in vars to the content of
// the file that NAME_FILE names. This file may also have the line NAME=value. ReadSecretFile
// returns the problems that it finds.
func ReadSecretFile(vars map[string]string, name string) []string {
	file, ok := vars[name+"_FILE"]
	if !ok {
		return nil
	}
	if _, both := vars[name]; both {
		return []string{name + " and " + name + "_FILE are both set: remove one of them"}
	}
	vars[name] = "" // with an empty value, the setting is not also reported as missing
	if file == "" {
		return nil // the line with NAME_FILE cannot be read, and ReadEnvironment has already reported this
	}
	if err := new(filePath).UnmarshalText([]byte(file)); err != nil {
		return []string{name + "_FILE " + reasonOf(err)}
	}
	b, err := os.ReadFile(file)
	if err != nil {
		return []string{name + "_FILE names a file that cannot be read"}
	}
	text, err := envfile.Text(b)
	if err != nil {
		return []string{name + "_FILE names a file that " + err.Error()}
	}
	whole := strings.TrimSuffix(strings.TrimSuffix(string(b), "\n"), "\r")
	value := envfile.Value(text)
	if lines, _ := envfile.Parse(text); lines[name] != "" {
		value = envfile.Value(lines[name])
	}
	if !utf8.ValidString(text) {
		value = whole // a secret may consist of random bytes, which are no text
	}
	if value == "" {
		return []string{name + "_FILE names an empty file"}
	}
	vars[name] = value
	delete(vars, name+"_FILE")
	keepOlderForm(vars, name, whole)
	return checkOlderPaths(vars, map[string]string{name: whole})
}

// OldDatabaseSetting is the name of the setting with the URL of the old TelePlay's database. Only
// teleplay import reads this setting.
const OldDatabaseSetting = "OLD_DATABASE_URL"
